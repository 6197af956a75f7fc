"""The connection to Intarsia. AgentChannel.java describes the format."""
from __future__ import annotations

import errno
import os

TYPE_CHECKING = False  # importing typing would double the start-up time
if TYPE_CHECKING:
    from typing import Union
    Value = Union[int, bytes]
else:
    Value = object

MAX_MESSAGE_BYTES = 16 << 20
NUMBER = -1


def number(value: Value) -> int:
    assert isinstance(value, int)
    return value


def data(value: Value) -> bytes:
    assert isinstance(value, bytes)
    return value


def words(value: Value) -> list[bytes]:
    """Splits a list in which each word ends with a zero byte."""
    return data(value).split(b'\0')[:-1]


def write_all(descriptor: int, content: bytes) -> None:
    rest = memoryview(content)
    while rest:
        rest = rest[os.write(descriptor, rest):]


class Channel:
    """Reads no further than the current message, so that a child process can continue the conversation."""

    def __init__(self, descriptor: int) -> None:
        self.descriptor = descriptor

    def send(self, values: list[Value]) -> None:
        parts = []
        for value in values:
            if isinstance(value, int):
                parts += [b'\xff\xff\xff\xff', (value & (1 << 64) - 1).to_bytes(8, 'big')]
            else:
                parts += [len(value).to_bytes(4, 'big'), value]
        length = sum(map(len, parts))
        if length > MAX_MESSAGE_BYTES:
            raise OSError(errno.EOVERFLOW, 'the reply is too large')
        write_all(self.descriptor, b''.join([length.to_bytes(4, 'big'), *parts]))

    def receive(self) -> list[Value]:
        """Returns an empty list once Intarsia has gone."""
        try:
            message = self.read(int.from_bytes(self.read(4), 'big'))
        except (EOFError, ConnectionError):
            return []
        values: list[Value] = []
        at = 0
        while at < len(message):
            length = int.from_bytes(message[at:at + 4], 'big', signed=True)
            start, at = at + 4, at + 4 + (8 if length == NUMBER else length)
            values.append(int.from_bytes(message[start:at], 'big', signed=True) if length == NUMBER else message[start:at])
        return values

    def read(self, length: int) -> bytes:
        parts = []
        while length:
            parts.append(os.read(self.descriptor, length))
            if not parts[-1]:
                raise EOFError
            length -= len(parts[-1])
        return b''.join(parts)
