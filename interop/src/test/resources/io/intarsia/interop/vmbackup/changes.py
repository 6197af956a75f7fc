"""changes.py TYPE SEED STEPS [FEATURE...]: random changes below the current directory, after filling it if it is empty.

With features from features.py, it changes only files that have them.
"""
import fcntl, os, random, shutil, struct, sys

import features

kind, seed, steps = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
random.seed(seed)
FICLONE = 0x40049409


def find(wanted):
    """Random choices leave 'quiet' alone, so that the test can expect it to be kept."""
    found = []
    for directory, below, names in os.walk('work'):
        found += [path for path in (f'{directory}/{name}' for name in below + names)
                  if not os.path.islink(path) and wanted(path)]
    return sorted(found)


def any_file():
    return random.choice(find(os.path.isfile) or [create()])


def any_directory():
    return random.choice(find(os.path.isdir) + ['work'])


def new_path(directory=None):
    return f'{directory or any_directory()}/N{random.getrandbits(40):x}' + 'x' * random.choice((0, 0, 90))


def write(path, length, offset=0):
    file = os.open(path, os.O_WRONLY | os.O_CREAT)
    os.pwrite(file, random.randbytes(length), offset)
    os.close(file)
    return path


def create():
    return write(new_path(), random.choice((0, 100, 5000, 70000)))


def overwrite():
    write(any_file(), random.choice((1, 9000)), random.randrange(9000))


def truncate():
    os.truncate(any_file(), random.randrange(100000))


def fragment():
    """Enough extents for a B+tree or an attribute list."""
    path = any_file()
    for block in range(random.randrange(2), 700, 2):
        write(path, 1, block * 8192)


def make_many():
    """Enough files for new inode chunks or a larger MFT, and for an index."""
    os.mkdir(directory := new_path())
    for _ in range(150):
        write(new_path(directory), random.choice((0, 0, 2000)))


def remove():
    os.remove(any_file())


def remove_tree():
    if directories := find(os.path.isdir):
        shutil.rmtree(random.choice(directories))


def rename():
    os.rename(any_file(), random.choice((new_path, new_path, any_file))())


def move_tree():
    source, target = any_directory(), new_path()
    if not target.startswith(source + '/'):
        os.rename(source, target)


def link():
    """Many names need extension records."""
    path = any_file()
    for _ in range(random.choice((1, 1, 12))):
        os.link(path, new_path())


def symlink():
    os.symlink('target/' * random.choice((1, 120)), new_path())


def set_attributes():
    path = random.choice((any_file, any_directory))()
    for _ in range(random.choice((1, 15))):
        os.setxattr(path, f'user.n{random.randrange(30)}', random.randbytes(random.choice((5, 900))))


def reflink():
    with open(any_file(), 'rb') as source, open(new_path(), 'wb') as target:
        fcntl.ioctl(target, FICLONE, source.fileno())


def junction(path=None, target=None):
    """Its listed target depends on whether the directory exists, and on how that is spelled."""
    os.mkdir(path := path or new_path())
    name = ('\\??\\C:\\' + (target or any_directory()).lower().replace('/', '\\')).encode('utf-16-le')
    data = struct.pack('<4H', 0, len(name), len(name) + 2, 0) + name + bytes(4)
    os.setxattr(path, 'system.ntfs_reparse_data', struct.pack('<IHH', 0xA0000003, len(data), 0) + data)


def change_special(makers):
    """Files are created, linked, moved, touched and deleted, alone or with their directory."""
    os.makedirs('special', exist_ok=True)
    # A version lists at most 64 squashfs files. At that limit, the removal of one causes a full listing.
    while len(names := sorted(os.listdir('special'))) > 24:
        shutil.rmtree(f'special/{random.choice(names)}')
    for make in makers:
        os.mkdir(directory := new_path('special'))
        make(new_path(directory))
        make(new_path(directory))
    for _ in range(4):
        directories = [f'special/{name}' for name in sorted(os.listdir('special'))]
        paths = [f'{directory}/{name}' for directory in directories for name in sorted(os.listdir(directory))]
        if not paths:
            return
        path, action = random.choice(paths), random.randrange(7)
        target = new_path(random.choice(directories)) + random.choice(('', '.snap', '.snap'))
        if action == 0:
            os.rename(os.path.dirname(path), new_path('special'))
        elif action == 1:
            shutil.rmtree(os.path.dirname(path))
        elif action == 2:
            os.rename(path, target)
        elif os.path.isdir(path):
            features.plain(new_path(path))
        elif action == 3:
            os.utime(path, follow_symlinks=False)
        elif action == 4:
            os.remove(path)
        else:
            os.link(path, target, follow_symlinks=False)


def rewrite_snap():
    """Other files in the same inode and blocks."""
    features.snap('next')
    with open('next.snap', 'rb') as source, open(os.open('rewritten.snap', os.O_WRONLY | os.O_CREAT), 'wb') as target:
        target.write(source.read())
    os.remove('next.snap')


if sys.argv[4:]:
    change_special([getattr(features, name) for name in sys.argv[4:]])
    rewrite_snap()
    sys.exit()
if not os.path.exists('work'):
    for top in ('quiet', 'work'):
        for number in range(12):
            os.makedirs(directory := f'{top}/{number % 3}/{number}')
            for _ in range(25):
                write(new_path(directory), random.choice((0, 100, 5000)))
    os.makedirs('links/below')
    os.mkdir('Target')
    if kind == 'ntfs':
        junction('links/below/junction', 'Target')
os.rename(*(('Target', 'Moved') if os.path.exists('Target') else ('Moved', 'Target')))
changes = [create, overwrite, overwrite, truncate, fragment, make_many, remove, remove_tree, rename, move_tree, link,
           symlink, set_attributes] + {'xfs': [reflink, reflink], 'ntfs': [junction], 'ext4': []}[kind]
for _ in range(steps):
    change = random.choice(changes)
    # The attributes of an ext4 inode must fit into one block.
    if kind != 'ext4' or change != set_attributes:
        change()
