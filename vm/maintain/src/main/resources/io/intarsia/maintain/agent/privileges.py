"""Leaves a process only the privileges that packages' scripts need. The others give access to the kernel, the network or other files."""
from __future__ import annotations

import ctypes
import errno
import os
import struct

import linux

# chown, dac_override, fowner, fsetid, kill, setgid, setuid, setpcap, linux_immutable, net_bind_service, ipc_lock, ipc_owner, sys_chroot,
# sys_nice, sys_resource, mknod, lease, audit_write, setfcap
KEPT = {0, 1, 3, 4, 5, 6, 7, 8, 9, 10, 14, 15, 18, 23, 24, 27, 28, 29, 31}
CAP_SYS_ADMIN = 21
PR_SET_SECCOMP, PR_CAPBSET_DROP, SECCOMP_MODE_FILTER, CAPABILITY_VERSION = 22, 24, 2, 0x20080522

IS_X86 = os.uname().machine == 'x86_64'
ARCHITECTURE = 0xC000003E if IS_X86 else 0xC00000B7
MOUNT, IOCTL = (165, 16) if IS_X86 else (40, 29)
# open_tree, move_mount, fsopen, fsconfig, fsmount, fspick, mount_setattr, open_tree_attr. Without them, mount(8) uses mount(2).
NEW_MOUNT_API = [428, 429, 430, 431, 432, 433, 442, 467]
# add_key, request_key, keyctl, syslog: no namespace hides the host's keyrings or its kernel log.
SHARED_WITH_HOST = [248, 249, 250, 103] if IS_X86 else [217, 218, 219, 116]
# What else CAP_SYS_ADMIN permits: umount2, pivot_root, swapon, swapoff, quotactl, perf_event_open, fanotify_init, setns, bpf, quotactl_fd
ADMINISTRATION = [166, 155, 167, 168, 179, 298, 300, 308, 321, 443] if IS_X86 else [39, 41, 224, 225, 60, 241, 262, 268, 280, 443]
# fsync, fdatasync, sync_file_range. A version is created only after a complete sync, so flushing single files protects nothing.
FILE_SYNCS = [74, 75, 277] if IS_X86 else [82, 83, 84]

LOAD, IF_EQUAL, IF_ANY_BIT, RETURN = 0x20, 0x15, 0x45, 0x06
NUMBER_OFFSET, ARCHITECTURE_OFFSET, MOUNT_FLAGS_OFFSET = 0, 4, 40
ALLOW, FAIL_WITH, X32_BIT = 0x7FFF0000, 0x50000, 0x40000000


def instruction(code: int, value: int, skip_if_true: int = 0, skip_if_false: int = 0) -> bytes:
    return struct.pack('HBBI', code, skip_if_true, skip_if_false, value)


def system_call_filter(may_label: bool) -> bytes:
    """A remount succeeds without effect: hooks lift noexec or ro from /tmp or /usr and restore it, but neither is set here."""
    results = {number: errno.ENOSYS for number in NEW_MOUNT_API + SHARED_WITH_HOST}
    results.update({number: 0 for number in FILE_SYNCS})
    if may_label:
        results.update({number: errno.EPERM for number in ADMINISTRATION})
        results[IOCTL] = errno.ENOTTY
    program = [instruction(LOAD, ARCHITECTURE_OFFSET), instruction(IF_EQUAL, ARCHITECTURE, 1, 0),
               instruction(RETURN, FAIL_WITH | errno.ENOSYS if may_label else ALLOW),
               instruction(LOAD, NUMBER_OFFSET), instruction(IF_ANY_BIT, X32_BIT, 0, 1), instruction(RETURN, FAIL_WITH | errno.ENOSYS)]
    for number, error in results.items():
        program += [instruction(IF_EQUAL, number, 0, 1), instruction(RETURN, FAIL_WITH | error)]
    program += [instruction(IF_EQUAL, MOUNT, 1, 0), instruction(RETURN, ALLOW),
                instruction(LOAD, MOUNT_FLAGS_OFFSET), instruction(IF_ANY_BIT, linux.MS_REMOUNT, 0, 1),
                instruction(RETURN, FAIL_WITH | 0), instruction(RETURN, FAIL_WITH | errno.EPERM)]
    return b''.join(program)


def drop(may_label: bool) -> None:
    """Takes effect at the next exec. Setting SELinux labels needs CAP_SYS_ADMIN, whose other uses are then filtered."""
    program = ctypes.create_string_buffer(system_call_filter(may_label))
    linux.call('prctl', PR_SET_SECCOMP, SECCOMP_MODE_FILTER, struct.pack('HP', len(program) // 8, ctypes.addressof(program)))
    for capability in set(range(64)) - KEPT - ({CAP_SYS_ADMIN} if may_label else set()):
        try:
            linux.call('prctl', PR_CAPBSET_DROP, capability)
        except OSError as error:
            if error.errno != errno.EINVAL:  # this kernel has no such capability
                raise
    header, sets = (ctypes.c_uint32 * 2)(CAPABILITY_VERSION), (ctypes.c_uint32 * 6)()
    linux.call('capget', header, sets)
    sets[2] = sets[5] = 0  # inheritable capabilities would bypass the bounding set
    linux.call('capset', header, sets)
