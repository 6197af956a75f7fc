"""The services of a test host, and a client that reports which of them it reaches. See GuestNetworkTest."""
import errno
import hashlib
import os
import socket
import sys
import threading
import urllib.parse

ABSTRACT = "\0intarsia-test"
OUTSIDE = "198.51.100.7"


def answer(listener: socket.socket) -> None:
    """Sends back what it has received, once the client has finished."""
    while True:
        with listener.accept()[0] as client, client.makefile("rb") as request:
            client.sendall(request.read())


def serve() -> None:
    listeners = [socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True) for port in (7000, 7001, 7003)]
    listeners += [socket.create_server(("127.0.1.1", 7002)), socket.create_server(("::1", 7004), family=socket.AF_INET6)]
    listeners.append(socket.create_server(ABSTRACT, family=socket.AF_UNIX))
    for listener in listeners:
        threading.Thread(target=answer, args=(listener,), daemon=True).start()
    dns = socket.socket(type=socket.SOCK_DGRAM)
    dns.bind(("127.0.0.53", 53))
    print("ready", flush=True)
    while True:
        query, client = dns.recvfrom(512)
        question = query[12:query.index(0, 12) + 5]
        known = question == b"\6mirror\4corp\4test\0\0\1\0\1"
        record = b"\xc0\x0c\0\1\0\1\0\0\0\1\0\4" + socket.inet_aton(OUTSIDE) if known else b""
        dns.sendto(query[:2] + b"\x81\x80\0\1\0" + bytes([known]) + bytes(4) + question + record, client)


def attempt(host: str, port: int, size: int = 10) -> str:
    data = hashlib.shake_128(host.encode()).digest(size)
    try:
        with socket.create_connection((host, port), 60) as server, server.makefile("rb") as reply:
            server.sendall(data)
            server.shutdown(socket.SHUT_WR)
            return "reached" if reply.read() == data else "garbled"
    except OSError as e:
        return "refused" if e.errno in (errno.ECONNREFUSED, errno.EHOSTUNREACH, errno.EACCES) else repr(e)


def probe(targets: list[str]) -> None:
    for target in targets:
        url = urllib.parse.urlsplit(os.environ.get(target, "//" + target))
        print(target, attempt(str(url.hostname), url.port or 0))
    print("bulk", attempt(OUTSIDE, 7000, 4 << 20))
    print("abstract", "refused" if socket.socket(socket.AF_UNIX).connect_ex(ABSTRACT) else "reached")


if sys.argv[1] == "serve":
    serve()
else:
    probe(sys.argv[2:])
