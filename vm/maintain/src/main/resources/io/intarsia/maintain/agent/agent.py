"""Works on an image's file systems for Intarsia, either in a small VM or as root on the host.

usage: agent.py --port DEVICE | --socket PATH | --files

A request is the name of a call, the root directory for its paths, and its arguments. A reply is an error number and the results.
With --files, it lists the files that it needs in order to run.
"""
from __future__ import annotations

import _socket
import errno
import os
import sys

import confinement
import files
import programs
from channel import Channel, Value


class Roots:
    """Switches between the agent's own root and the image's, so that the kernel resolves the image's links inside the image."""

    def __init__(self) -> None:
        self.own = os.open('/', os.O_RDONLY)
        self.current = b''

    def enter(self, directory: bytes) -> None:
        """An empty name stands for the agent's own root."""
        if directory != self.current:
            os.fchdir(self.own)
            os.chroot('.')
            self.current = b''
            if directory:
                os.chdir(directory)
                os.chroot('.')
                self.current = directory


def answer(channel: Channel, name: bytes, arguments: list[Value]) -> None:
    if name == b'run':
        programs.run(channel, programs.Command(arguments))
    elif name == b'run_confined':
        confinement.run(channel, confinement.Environment(arguments[:8], arguments[13:]), programs.Command(arguments[8:13]))
    elif name not in programs.WHILE_RUNNING:  # those can arrive just after a program has ended
        channel.send([0, *(files.CALLS[name](*arguments) or [])])


def serve(channel: Channel) -> None:
    roots = Roots()
    os.umask(0)
    sys.meta_path.clear()  # a module must never be loaded from the image
    channel.send([0])
    while request := channel.receive():
        name, root, *arguments = request
        assert isinstance(name, bytes) and isinstance(root, bytes)
        try:
            roots.enter(root)
            answer(channel, name, arguments)
        except OSError as error:
            channel.send([error.errno or errno.EIO])
        except (ValueError, OverflowError):
            channel.send([errno.EINVAL])


def list_files() -> None:
    for module in list(sys.modules.values()):
        for path in getattr(module, '__file__', None), getattr(module, '__cached__', None):
            if path and os.path.exists(path):
                print(path)


def main() -> None:
    if sys.argv[1] == '--files':
        list_files()
    elif sys.argv[1] == '--port':
        serve(Channel(os.open(sys.argv[2], os.O_RDWR)))
    else:
        connection = _socket.socket(_socket.AF_UNIX)
        connection.connect(sys.argv[2])
        serve(Channel(connection.detach()))


main()
