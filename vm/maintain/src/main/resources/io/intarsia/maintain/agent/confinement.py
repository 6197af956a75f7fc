"""Runs an image's program in a chroot with its own namespaces. Its mounts and leftover processes end with it."""
from __future__ import annotations

import errno
import os
import stat

import linux
import privileges
import programs
from channel import Channel, Value, data, number, words
from linux import MS_NODEV, MS_NOEXEC, MS_NOSUID, MS_RDONLY

CLONE_NEWNS, CLONE_NEWUTS, CLONE_NEWIPC, CLONE_NEWPID, CLONE_NEWNET = 0x20000, 0x4000000, 0x8000000, 0x20000000, 0x40000000
INERT = MS_NOSUID | MS_NODEV | MS_NOEXEC
CHARACTER_DEVICES = {b'null': (1, 3), b'zero': (1, 5), b'full': (1, 7), b'random': (1, 8), b'urandom': (1, 9), b'tty': (5, 0)}
DEVICE_LINKS = {b'fd': b'/proc/self/fd', b'stdin': b'/proc/self/fd/0', b'stdout': b'/proc/self/fd/1', b'stderr': b'/proc/self/fd/2',
                b'ptmx': b'pts/ptmx'}


class Environment:
    """Confinement.java describes the fields."""

    def __init__(self, values: list[Value], bound: list[Value]) -> None:
        self.root, self.network, self.scripts, self.host_name, self.kernel_options = map(data, values[:5])
        self.devices = [line.split() for line in words(values[5])]
        self.may_label = bool(number(values[6]))
        self.memory = data(values[7])
        self.bound = [(data(bound[i]), data(bound[i + 1]), number(bound[i + 2]), data(bound[i + 3])) for i in range(0, len(bound), 4)]


def mount_sys() -> None:
    linux.mount(b'sysfs', b'sys', b'sysfs', MS_RDONLY | INERT)
    if os.path.isdir(b'sys/firmware'):
        linux.mount(b'tmpfs', b'sys/firmware', b'tmpfs', MS_RDONLY | INERT)  # hides the host's EFI from boot loaders


def mount_run(scripts: bytes) -> None:
    linux.mount(b'tmpfs', b'run', b'tmpfs', MS_NOSUID | MS_NODEV, b'mode=755')
    os.mkdir(b'run/lock', 0o1777)
    for name, flags in ((b'packages', MS_RDONLY), (b'cache', 0)) if scripts else ():
        os.mkdir(b'run/' + name, 0o755)
        linux.bind(scripts + b'/' + name, b'run/' + name, flags | MS_NOSUID | MS_NODEV)


def mount_cache_in_memory(scripts: bytes, memory: bytes) -> None:
    """Package lists, logs and temporary files may contain the URLs of bound sources. Only the downloads go to a disk."""
    cache = memory + b'/' + os.path.basename(scripts)
    os.makedirs(cache, 0o755, exist_ok=True)
    linux.bind(cache, b'run/cache', MS_NOSUID | MS_NODEV)
    for name in b'/archives', b'/dnf':
        for directory in scripts + b'/cache', cache:
            os.makedirs(directory + name, 0o755, exist_ok=True)
        linux.bind(scripts + b'/cache' + name, b'run/cache' + name, MS_NOSUID | MS_NODEV)


def mount_binds(bound: list[tuple[bytes, bytes, int, bytes]]) -> None:
    """The files are in a ramfs, which is never swapped out, and which ends with the program's namespace."""
    stage = b'dev/shm'
    linux.mount(b'ramfs', stage, b'ramfs', MS_NOSUID | MS_NODEV)
    for path, name, mode, content in bound:
        create(stage + path + name, mode, content)
    for path, name, mode, _ in bound:
        if not name:
            if path.startswith(b'/run/'):
                create(b'.' + path, mode, b'')
            linux.bind(stage + path, b'.' + path, MS_RDONLY | MS_NOSUID | MS_NODEV)
    linux.call('umount', stage)


def create(path: bytes, mode: int, content: bytes) -> None:
    os.makedirs(path if stat.S_ISDIR(mode) else os.path.dirname(path), exist_ok=True)
    if not stat.S_ISDIR(mode):
        with open(path, 'wb') as file:
            file.write(content)
    os.chmod(path, stat.S_IMODE(mode))


def mount_dev(devices: list[list[bytes]]) -> None:
    """Creates only the standard pseudo-devices and the system's own disk, which boot loaders and initramfs tools look for."""
    linux.mount(b'tmpfs', b'dev', b'tmpfs', MS_NOSUID | MS_NOEXEC, b'mode=755')
    os.mkdir(b'dev/pts', 0o755)
    os.mkdir(b'dev/shm', 0o755)
    linux.mount(b'tmpfs', b'dev/shm', b'tmpfs', INERT, b'mode=1777')
    linux.mount(b'devpts', b'dev/pts', b'devpts', MS_NOSUID | MS_NOEXEC, b'newinstance,ptmxmode=666,mode=620,gid=5')
    for name, numbers in CHARACTER_DEVICES.items():
        os.mknod(b'dev/' + name, stat.S_IFCHR | 0o666, os.makedev(*numbers))
    for name, target in DEVICE_LINKS.items():
        os.symlink(target, b'dev/' + name)
    for name, *_ in devices:
        os.mknod(b'dev/' + name, stat.S_IFBLK | 0o600, os.stat(b'/dev/' + name).st_rdev)
    os.umask(0o022)
    for name, *aliases in devices:
        for alias in aliases:
            os.makedirs(os.path.dirname(b'dev/' + alias), exist_ok=True)
            if not os.path.lexists(b'dev/' + alias):
                os.symlink(b'/dev/' + name, b'dev/' + alias)
    linux.mount(b'', b'dev', b'', linux.MS_REMOUNT | linux.MS_BIND | MS_RDONLY | MS_NOSUID | MS_NOEXEC)  # mknod must not expose other disks


def mount_proc(kernel_options: bytes) -> None:
    linux.mount(b'proc', b'proc', b'proc', INERT)
    for path in b'proc/sys', b'proc/sysrq-trigger', b'proc/irq', b'proc/bus', b'proc/fs':  # writing to these would affect the host
        if os.path.exists(path):
            linux.bind(path, path, MS_RDONLY | INERT)
    # Kernel packages copy this command line into the boot loader entries that they create.
    with open(b'run/cmdline', 'wb') as file:
        file.write(kernel_options + b'\n')
    linux.bind(b'run/cmdline', b'proc/cmdline', MS_RDONLY | INERT)


def run_as_init(environment: Environment, command: programs.Command) -> int:
    """The first process of the PID namespace. It keeps its capabilities, so the program cannot look into it."""
    def confined() -> int:
        os.chroot('.')
        privileges.drop(environment.may_label)
        command.execute()

    mount_proc(environment.kernel_options)
    linux.mount(b'.', b'/', b'', linux.MS_MOVE)  # covers the real root, so that no process can leave the chroot
    return programs.wait(programs.fork(confined), reaps_orphans=True)


def prepare(environment: Environment) -> None:
    if environment.network:
        linux.call('setns', os.open(environment.network, os.O_RDONLY), CLONE_NEWNET)
    linux.call('unshare', CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWUTS | CLONE_NEWIPC)
    linux.mount(b'', b'/', b'', linux.MS_REC | linux.MS_SLAVE)  # not private, which would keep mounts alive that the host unmounts
    linux.call('sethostname', environment.host_name, len(environment.host_name))
    os.chdir(environment.root)
    mount_sys()
    mount_run(environment.scripts)
    mount_dev(environment.devices)
    if environment.scripts and environment.memory:
        mount_cache_in_memory(environment.scripts, environment.memory)
    if environment.bound:
        mount_binds(environment.bound)


def run(channel: Channel, environment: Environment, command: programs.Command) -> None:
    def supervise() -> int:
        try:
            prepare(environment)
            programs.run(channel, command, lambda: run_as_init(environment, command), b'dev/pts/ptmx')
        except OSError as error:
            channel.send([error.errno or errno.EIO])
        return 0

    if programs.wait(programs.fork(supervise)) != 0:
        raise OSError(errno.ECHILD, 'the supervisor was killed')
