"""A loopback proxy that counts and delays plain HTTP requests. Usage: proxy.py HOST:PORT DIRECTORY

Writes its port to DIRECTORY/port, and delays each request by the milliseconds in DIRECTORY/delay.
Appends the first line of each request, and the size of each piece of a response, to DIRECTORY/traffic.
"""
import re
import socket
import socketserver
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path

HOST, _, PORT = sys.argv[1].rpartition(':')
CONTROL = Path(sys.argv[2])
TRAFFIC = open(CONTROL / 'traffic', 'ab', buffering=0)


class Connection(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with suppress(OSError), socket.create_connection((HOST, int(PORT))) as server:
            server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            threading.Thread(target=self.respond, args=[server], daemon=True).start()
            while piece := self.connection.recv(1 << 16):
                # A client waits for each response, so a request always starts a piece.
                if request := re.match(rb'[A-Z]+ /\S*', piece):
                    TRAFFIC.write(request[0] + b'\n')
                    time.sleep(int((CONTROL / 'delay').read_text()) / 1000)
                server.sendall(piece)
            server.shutdown(socket.SHUT_RDWR)

    def respond(self, server: socket.socket) -> None:
        with suppress(OSError):
            while piece := server.recv(1 << 20):
                TRAFFIC.write(b'%d\n' % len(piece))
                self.connection.sendall(piece)
            self.connection.shutdown(socket.SHUT_RDWR)


class Proxy(socketserver.ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 256


with Proxy(('127.0.0.1', 0), Connection) as proxy:
    (CONTROL / 'port').write_text(str(proxy.server_address[1]))
    proxy.serve_forever()
