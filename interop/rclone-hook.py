#!/usr/bin/env python3
"""Runs rclone, with shell hooks around each file that its API changes.

Usage: rclone-hook.py RCLONE ARGUMENT...

$BEFORE and $AFTER get the verb (copy, move or delete) and the paths as their
arguments. Those in the mirror begin with 'mirror:'. $STEP numbers the groups
of requests. If a hook fails, so does the request.
"""
import json
import os
import re
import socket
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PATHS = [("srcFs", "srcRemote"), ("dstFs", "dstRemote"), ("fs", "remote")]
REFUSAL = b'HTTP/1.0 500 Error\r\n\r\n{"error": "the hook failed"}'
lock = threading.Lock()
steps: dict[str, int] = {}


def hook(name: str, verb: str, call: dict[str, str]) -> bool:
    paths = [call[fs].removeprefix("intarsia") + call[remote]
             for fs, remote in PATHS if fs in call]
    step = steps.setdefault(call["_group"], len(steps))
    return subprocess.call(
        ["bash", "-c", os.environ.get(name, ""), name, verb, *paths],
        env={**os.environ, "STEP": f"{step:03}"},
        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL) == 0


class Proxy(BaseHTTPRequestHandler):
    port = 0

    def forward(self, body: bytes) -> bytes:
        head = [self.requestline, *map(": ".join, self.headers.items()), ""]
        with socket.create_connection(("127.0.0.1", self.port)) as rclone:
            rclone.sendall("\r\n".join(head).encode() + b"\r\n" + body)
            return rclone.makefile("rb").read()

    def change(self, verb: str, body: bytes) -> bytes:
        call = json.loads(body)
        with lock:
            if not hook("BEFORE", verb, call):
                return REFUSAL
            response = self.forward(body)
            return response if hook("AFTER", verb, call) else REFUSAL

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        verb = re.fullmatch(r"/operations/(\w+)file", self.path)
        self.wfile.write(
            self.change(verb[1], body) if verb else self.forward(body))

    do_GET = do_POST


def main() -> int:
    if "--rc" not in sys.argv or not {"BEFORE", "AFTER"} & set(os.environ):
        os.execv(sys.argv[1], sys.argv[1:])
    server = ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    rclone = subprocess.Popen(sys.argv[1:], stderr=subprocess.PIPE, text=True)
    for line in rclone.stderr or []:
        address = re.search(r"127\.0\.0\.1:(\d+)", line)
        if address and not Proxy.port:
            Proxy.port = int(address[1])
            line = line.replace(address[0], f"127.0.0.1:{server.server_port}")
        sys.stderr.write(line)
    return rclone.wait()


if __name__ == "__main__":
    sys.exit(main())
