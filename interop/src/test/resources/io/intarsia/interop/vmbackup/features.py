"""features.py KIND COUNT: creates files with a feature of real guests, below the directory KIND."""
import fcntl, os, random, struct, subprocess, sys, tempfile

SET_ENCRYPTION_POLICY, ADD_ENCRYPTION_KEY = 0x800C6613, 0xC0506617


def plain(path, size=100):
    with open(path, 'wb') as file:
        file.write(random.randbytes(size))


def snap(path):
    with tempfile.TemporaryDirectory() as tree:
        for name in 'abc':
            plain(f'{tree}/{name}', 3000)
        subprocess.run(['mksquashfs', tree, path + '.snap', '-quiet', '-no-progress', '-processors', '1', '-mem', '64M'],
                       check=True)


def placeholder(path):
    """A OneDrive file that is only in the cloud."""
    plain(path, 0)
    os.truncate(path, 300000)
    os.setxattr(path, 'system.ntfs_reparse_data', struct.pack('<IHH60x', 0x9000601A, 60, 0))


def stream(path):
    """Needs the mount option streams_interface=windows."""
    plain(path)
    plain(path + ':thumbnail', 70000)


def efs(path):
    """Needs the mount option efs_raw. The data ends with the length of its padding."""
    with open(path, 'wb') as file:
        file.write(random.randbytes(1024) + bytes(2))
    os.setxattr(path, 'system.ntfs_efsinfo', struct.pack('<I124x', 128))


def compressed(path):
    os.setxattr(os.path.dirname(path), 'system.ntfs_attrib_be', (0x800).to_bytes(4, 'big'))
    with open(path, 'w') as file:
        file.write(f'{path} is a line of a program\n' * 3000)


def unlock():
    """Adds the fscrypt key to the current file system, and returns its identifier."""
    argument = bytearray(struct.pack('<I36xI36x', 2, 64) + bytes(range(64)))
    fcntl.ioctl(directory := os.open('.', os.O_RDONLY), ADD_ENCRYPTION_KEY, argument)
    os.close(directory)
    return bytes(argument[8:24])


def fscrypt(path):
    """An encrypted directory with a file and a subdirectory."""
    os.mkdir(path)
    fcntl.ioctl(directory := os.open(path, os.O_RDONLY), SET_ENCRYPTION_POLICY, bytes([2, 1, 4, 0, 0, 0, 0, 0]) + unlock())
    os.close(directory)
    os.mkdir(f'{path}/below')
    plain(f'{path}/file')


if __name__ == '__main__':
    random.seed(1)
    for number in range(int(sys.argv[2])):
        if number % 50 == 0:
            os.makedirs(parent := f'{sys.argv[1]}/{number // 50}', exist_ok=True)
        globals()[sys.argv[1]](f'{parent}/{number}')
