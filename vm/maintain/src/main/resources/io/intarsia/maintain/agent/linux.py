"""The system calls that Python's os module lacks."""
from __future__ import annotations

import ctypes
import os

MS_RDONLY, MS_NOSUID, MS_NODEV, MS_NOEXEC, MS_REMOUNT = 1, 2, 4, 8, 32
MS_BIND, MS_MOVE, MS_REC, MS_SLAVE = 1 << 12, 1 << 13, 1 << 14, 1 << 19
SIGKILL, SIGPIPE, SIGXFSZ = 9, 13, 25
PR_SET_PDEATHSIG = 1

LIBC = ctypes.CDLL(None, use_errno=True)


def call(function: str, *arguments: object) -> int:
    """Calls a function of the C library that returns -1 if it fails."""
    result: int = getattr(LIBC, function)(*(ctypes.c_long(each) if isinstance(each, int) else each for each in arguments))
    if result == -1:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def mount(source: bytes, target: bytes, kind: bytes, flags: int, options: bytes = b'') -> None:
    call('mount', source, target, kind, flags, options or None)


def bind(source: bytes, target: bytes, flags: int) -> None:
    mount(source, target, b'', MS_BIND)
    mount(b'', target, b'', MS_REMOUNT | MS_BIND | flags)


def die_with_parent() -> None:
    call('prctl', PR_SET_PDEATHSIG, SIGKILL)
