"""Runs a program, and relays its input and output."""
from __future__ import annotations

import ctypes
import errno
import os
import select
import time

import linux
from channel import Channel, Value, number, words

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Callable, NoReturn

# The events that precede the reply, in place of an error number.
OUTPUT, ERRORS, WANTS_INPUT, ALIVE = -1, -2, -3, -4
# What Intarsia may send meanwhile.
WHILE_RUNNING = (b'input', b'kill')

CHUNK_BYTES = 64 << 10
F_SETPIPE_SZ, TIOCSCTTY, TIOCSWINSZ, TIOCSPTLCK, TIOCGPTPEER = 1031, 0x540E, 0x5414, 0x40045431, 0x5441
CANNOT_START, NOT_EXECUTABLE, NOT_FOUND = 125, 126, 127


class Command:
    def __init__(self, values: list[Value]) -> None:
        self.arguments, self.variables = words(values[0]), words(values[1])
        # How many of the descriptors 0, 1 and 2 are a terminal, and its size.
        self.terminals, self.rows, self.columns = map(number, values[2:])

    def execute(self) -> NoReturn:
        os.umask(0o022)
        os.setsid()
        if self.terminals:
            linux.call('ioctl', 0, TIOCSCTTY, 0)
        for ignored_by_python in linux.SIGPIPE, linux.SIGXFSZ:
            linux.LIBC.signal(ignored_by_python, None)
        linux.call('clearenv')
        for variable in self.variables:
            os.putenv(*variable.split(b'=', 1))
        try:
            linux.call('execvp', self.arguments[0], (ctypes.c_char_p * (len(self.arguments) + 1))(*self.arguments, None))
        except OSError as error:
            os.write(2, b"cannot run '%s': %s\n" % (self.arguments[0], str(error.strerror).encode()))
            os._exit(NOT_FOUND if error.errno == errno.ENOENT else NOT_EXECUTABLE)
        raise AssertionError


def fork(body: Callable[[], int]) -> int:
    """Starts a child process whose exit status is the result of a function."""
    child = os.fork()
    if child == 0:
        status = CANNOT_START
        try:
            linux.die_with_parent()
            status = body()
        except OSError as error:
            os.write(2, b'cannot start the program: %s\n' % str(error).encode())
        finally:
            os._exit(status)
    return child


def wait(child: int, reaps_orphans: bool = False) -> int:
    """Returns the exit status as a shell reports it."""
    while True:
        ended, status = os.waitpid(-1 if reaps_orphans else child, 0)
        if ended == child:
            return 128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)


class Streams:
    """A program's standard streams: its ends, and ours."""

    def __init__(self, command: Command, terminal_device: bytes) -> None:
        self.is_terminal = command.terminals > 0
        if self.is_terminal:
            master = os.open(terminal_device, os.O_RDWR | os.O_NOCTTY)
            linux.call('ioctl', master, TIOCSPTLCK, ctypes.byref(ctypes.c_int(0)))
            linux.call('ioctl', master, TIOCSWINSZ, (ctypes.c_ushort * 4)(command.rows, command.columns))
            slave = linux.call('ioctl', master, TIOCGPTPEER, os.O_RDWR | os.O_NOCTTY | os.O_CLOEXEC)
            self.theirs = [slave] * command.terminals
            self.input, self.outputs = os.dup(master), {master: OUTPUT}
        else:
            reader, self.input = os.pipe()
            # A pipe of one page is writable only when it is empty, so more input is requested only from a program that reads it.
            linux.call('fcntl', self.input, F_SETPIPE_SZ, 1)
            self.theirs, self.outputs = [reader], {}
        for event in (OUTPUT, ERRORS)[len(self.theirs) - 1:]:
            reader, writer = os.pipe()
            self.theirs.append(writer)
            self.outputs[reader] = event
        os.set_blocking(self.input, False)
        for descriptor in self.theirs:
            os.fchmod(descriptor, 0o666)  # so that /dev/stdout works after a change of user

    def adopt(self) -> None:
        """In the child: makes them the only open files."""
        for standard, descriptor in enumerate(self.theirs):
            os.dup2(descriptor, standard)
        os.closerange(3, os.sysconf('SC_OPEN_MAX'))


class Relay:
    def __init__(self, channel: Channel, streams: Streams, child: int) -> None:
        self.channel, self.streams, self.child = channel, streams, child
        self.pending = memoryview(b'')
        self.poller = select.poll()
        for descriptor in channel.descriptor, *streams.outputs:
            self.poller.register(descriptor, select.POLLIN)
        self.poller.register(streams.input, select.POLLOUT)

    def run(self) -> None:
        """Returns when the program and its children have closed their output."""
        last_sign = time.monotonic()
        while self.streams.outputs:
            for descriptor, events in self.poller.poll(1000):
                if descriptor == self.channel.descriptor:
                    self.obey(self.channel.receive())
                elif descriptor in self.streams.outputs:
                    self.forward(descriptor)
                elif descriptor == self.streams.input:
                    self.feed(events)
            if time.monotonic() - last_sign >= 1:
                last_sign = time.monotonic()
                self.channel.send([ALIVE])
        self.close_input()

    def obey(self, message: list[Value]) -> None:
        if not message:
            os._exit(1)  # the program dies with its parent
        elif message[0] == b'kill':
            os.kill(self.child, linux.SIGKILL)
        elif not message[2]:
            self.close_input()
        elif isinstance(message[2], bytes) and self.streams.input >= 0:
            self.pending = memoryview(message[2])
            self.poller.modify(self.streams.input, select.POLLOUT)

    def forward(self, descriptor: int) -> None:
        try:
            chunk = os.read(descriptor, CHUNK_BYTES)
        except BlockingIOError:
            return
        except OSError:
            chunk = b''  # the terminal was closed
        if chunk:
            self.channel.send([self.streams.outputs[descriptor], chunk])
        else:
            self.poller.unregister(descriptor)
            del self.streams.outputs[descriptor]
            os.close(descriptor)

    def feed(self, events: int) -> None:
        try:
            if events != select.POLLOUT:
                self.close_input()
            elif self.pending:
                self.pending = self.pending[os.write(self.streams.input, self.pending):]
            else:
                self.poller.modify(self.streams.input, 0)
                self.channel.send([WANTS_INPUT])
        except BlockingIOError:
            pass
        except OSError:
            self.close_input()

    def close_input(self) -> None:
        if self.streams.input >= 0:
            self.poller.unregister(self.streams.input)
            os.close(self.streams.input)
            self.streams.input = -1


def run(channel: Channel, command: Command, start: Callable[[], int] | None = None, terminal_device: bytes = b'') -> None:
    """Sends the events, and then the exit status. The child process calls start, or else executes the command."""
    streams = Streams(command, terminal_device)

    def body() -> int:
        streams.adopt()
        return start() if start else command.execute()

    child = fork(body)
    for descriptor in set(streams.theirs):
        os.close(descriptor)
    Relay(channel, streams, child).run()
    channel.send([0, wait(child)])
