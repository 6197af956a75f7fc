"""snapshots.py MOUNT SEED NIGHT: makes a day's random changes to a btrfs. Night 0 fills it first."""
import os
import random
import subprocess
import sys
from collections.abc import Callable

os.chdir(sys.argv[1])
night = int(sys.argv[3])
random.seed(f'{sys.argv[2]} {night}')
ROOT_INODE, PLACEHOLDER_INODE = 256, 2


def run(*command: str) -> None:
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)


def do_one_of(actions: list[Callable[[], object]]) -> None:
    random.choice(actions)()


def data(size: int) -> bytes:
    return random.choice([random.randbytes(size), random.randbytes(size).hex().encode()[:size]])


def write(path: str, offset: int, size: int) -> None:
    file = os.open(path, os.O_WRONLY | os.O_CREAT)
    os.pwrite(file, data(size), offset)
    os.close(file)


def scan() -> tuple[list[str], list[str], list[str]]:
    """Returns all subvolumes, and the directories and files that are writable."""
    subvolumes, directories, files = [], [], []
    for path, children, names in os.walk('.'):
        inode = os.stat(path).st_ino
        if inode == ROOT_INODE and path != '.':
            subvolumes.append(path)
        if inode == PLACEHOLDER_INODE or not os.access(path, os.W_OK):
            children.clear()
        else:
            directories.append(path)
            files += [f'{path}/{name}' for name in names if not os.path.islink(f'{path}/{name}')]
    return sorted(subvolumes), sorted(directories), sorted(files)


def fresh(directory: str) -> str:
    return f'{directory}/n{random.getrandbits(40):x}'


def snapshot(source: str, target: str, writable: bool) -> None:
    run('btrfs', 'subvolume', 'snapshot', *([] if writable else ['-r']), source, target)


def fill() -> None:
    for path in 'root', 'root/.snapshots', 'home':
        run('btrfs', 'subvolume', 'create', path)
    for n in range(150):
        os.makedirs(f'root/{n % 3}/{n % 5}', exist_ok=True)
        write(f'root/{n % 3}/{n % 5}/{n}', 0, random.choice([0, 300, 1500, 9000]))
        if n % 20 == 0:
            os.link(f'root/{n % 3}/{n % 5}/{n}', f'root/0/link-{n}')
    write('root/large-nocow', 0, 0)
    run('chattr', '+C', 'root/large-nocow')
    for name in 'nocow', 'database', 'log':
        for offset in 0, 300_000, 800_000:
            write(f'root/large-{name}', offset, 300_000)


def change_file() -> None:
    _, directories, files = scan()
    file = random.choice(random.choice([files, [path for path in files if '/large-' in path] or files]))
    near = [path for path in directories if os.stat(path).st_dev == os.stat(file).st_dev]
    target, size = fresh(random.choice(near)), os.path.getsize(file)
    movable = [path for path in near if os.stat(path).st_ino != ROOT_INODE and not target.startswith(path + '/')]
    do_one_of([
        lambda: write(target, 0, random.choice([100, 5000, 200_000])),
        lambda: write(file, size, 3000),
        lambda: write(file, random.randint(0, size), 4096),
        lambda: write(file, random.randint(0, size), 70_000),
        lambda: os.truncate(file, random.randint(size // 2, size + 200_000)),
        lambda: run('fallocate', '-p', '-o', str(random.randint(0, size)), '-l', '140000', file),
        lambda: run('cp', '--reflink=auto', file, target),
        lambda: os.link(file, target),
        lambda: os.symlink('missing', target),
        lambda: os.mkdir(target),
        lambda: os.chmod(file, random.randrange(0o1000)),
        lambda: os.setxattr(file, 'user.note', data(20)),
        lambda: None if '/large-' in file else os.rename(file, target),
        lambda: None if '/large-' in file else os.remove(file),
        lambda: os.rename(random.choice(movable), target) if movable else None,
    ])


def change_subvolume() -> None:
    subvolumes, directories, _ = scan()
    target = fresh(random.choice(directories))
    others = [path for path in subvolumes if path not in ('./root', './root/.snapshots') and '/.snapshots/' not in path]
    movable = [path for path in others if not target.startswith(path + '/') and os.access(path, os.W_OK)]
    do_one_of([
        lambda: snapshot(random.choice(subvolumes + ['.']), target, random.random() < 0.5),
        lambda: run('btrfs', 'subvolume', 'create', target),
        lambda: os.rename(random.choice(movable), target) if movable else None,
    ])


def delete_subvolume() -> None:
    subvolumes = scan()[0]
    leaves = [path for path in subvolumes if not any(other.startswith(path + '/') for other in subvolumes)]
    run('btrfs', 'subvolume', 'delete', random.choice([path for path in leaves if path != './root/.snapshots']))


def take_snapshot() -> None:
    directory = fresh('root/.snapshots')
    os.mkdir(directory)
    snapshot('root', f'{directory}/snapshot', False)


def roll_back() -> None:
    sources = [path for path in scan()[0] if path.endswith('/snapshot')]
    snapshot(random.choice(sources or ['root']), 'next', True)
    os.rmdir('next/.snapshots')
    os.rename('root/.snapshots', 'next/.snapshots')
    os.rename('root', fresh('.'))
    os.rename('next', 'root')
    run('btrfs', 'subvolume', 'set-default', 'root')


def overwrite_in_place() -> None:
    """Leaves the size and time as they were. Only the first write after a snapshot is copied."""
    old = os.stat('root/large-nocow')
    write('root/large-nocow', 0, min(8192, old.st_size))
    os.utime('root/large-nocow', ns=(old.st_atime_ns, old.st_mtime_ns))


def balance() -> None:
    run('btrfs', 'balance', 'start', random.choice(['-d', '-m', '--full-balance']), '.')


if night == 0:
    fill()
if night % 4 != 3:
    take_snapshot()
    steps = [change_file] * 25 + [change_subvolume] * 2 + [take_snapshot, delete_subvolume]
    steps += {1: [roll_back], 2: [balance]}.get(night % 4, [])
    random.shuffle(steps)
    for step in steps:
        step()
overwrite_in_place()
