#!/usr/bin/python3 -B
"""Installs Debian's pending security updates in a base and ten derived images, with `patch` and in four other ways.

Needs root, loop devices and a Debian mirror, and for the last two ways libguestfs and mmdebstrap. The mirror must serve both repositories by HTTP.
"""
import argparse
import hashlib
import json
import os
import re
import resource
import shutil
import socket
import socketserver
import subprocess
import tarfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import cycle
from pathlib import Path
from urllib.parse import urlsplit

SOURCE = Path(__file__).resolve().parents[1]
PROGRAM = os.environ.get('INTARSIA_COMMAND', str(SOURCE / 'intarsia'))
MIRROR = urlsplit(os.environ.get('http_proxy') or os.environ.get('DEBIAN_MIRROR') or 'http://deb.debian.org')
IMAGES = {'web': 'nginx libssl-dev', 'cache': 'redis-server', 'balancer': 'haproxy', 'dns': 'unbound', 'files': 'rsync',
          'sessions': 'memcached', 'broker': 'mosquitto', 'clock': 'chrony', 'static': 'lighttpd', 'tools': 'curl jq'}
INSTALL = '''mkdir -p /run/apt/lists/partial /run/apt/archives/partial
apt="apt-get -qq -y --no-install-recommends -o Dir::State::lists=/run/apt/lists -o Dir::Cache=/run/apt -o Acquire::Languages=none $1"
$apt update; DEBIAN_FRONTEND=noninteractive $apt -o Dpkg::Options::=--force-unsafe-io install $0'''
REBUILD = '''build=2; . "$0/interop/builders/recipe.sh"
apt_settings >apt.conf
mmdebstrap --quiet --variant=apt --aptopt="$PWD/apt.conf" --dpkgopt=force-unsafe-io --include="$packages grub-pc $late_packages $1" \
  bookworm scratch/root - <<<"$sources"
mke2fs -q -t ext4 -d scratch/root "$2" 1499M
rm -rf --one-file-system scratch/root'''

CHROOT = '''mkdir -p scratch/root; mount -o loop,offset=1M "$0" scratch/root; cd scratch/root
mount -t proc proc proc; mount -t sysfs sys sys; mount --bind /dev dev; mount -t tmpfs run run
printf '#!/bin/sh\\nexit 101\\n' >usr/sbin/policy-rc.d; chmod +x usr/sbin/policy-rc.d
DEBIAN_FRONTEND=noninteractive chroot . sh -ec 'apt-get -q update; apt-get -qy dist-upgrade' 2>&1
rm usr/sbin/policy-rc.d; cd ..; umount -R root'''
FLEET = 50
# Logs, and files that record the time or the order of inodes.
VOLATILE = re.compile(r'/var/log/|/var/cache/ldconfig/aux-cache$|/boot/initrd\.img-')


class Relay(socketserver.BaseRequestHandler):
    """Serves as apt's proxy, and counts what the mirror sends."""
    received: list[float] = []

    def handle(self) -> None:
        with socket.create_connection((MIRROR.hostname, MIRROR.port or 80)) as mirror:
            threading.Thread(target=self.copy, args=(self.request, mirror, []), daemon=True).start()
            self.copy(mirror, self.request, self.received)

    @staticmethod
    def copy(source: socket.socket, target: socket.socket, sizes: list[float]) -> None:
        with suppress(OSError):
            while data := source.recv(1 << 20):
                sizes.append(len(data))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


def run(*command: str | Path) -> str:
    result = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    with open('log', 'a') as log:
        print(*command, '\n', result.stdout, file=log)
    result.check_returncode()
    return result.stdout


def intarsia(store: str, *arguments: str) -> str:
    return run(PROGRAM, '--store', store, *arguments)


def counters(directory: str) -> list[float]:
    """Seconds, CPU seconds of the programs and of the whole machine, MB received and MB in the directory."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    user, nice, system, _, _, irq, softirq = map(int, Path('/proc/stat').read_text().split()[1:8])
    machine = (user + nice + system + irq + softirq) / os.sysconf('SC_CLK_TCK')
    return [time.monotonic(), usage.ru_utime + usage.ru_stime, machine,
            sum(Relay.received) / 1e6, int(run('du', '-sB1', directory).split()[0]) / 1e6]


@contextmanager
def measured(title: str, images: int, directory: str) -> Iterator[None]:
    before = counters(directory)
    yield
    figures = [f'{new - old:,.1f}' for old, new in zip(before, counters(directory))]
    print('|', ' | '.join([title, str(images), *figures, f'{os.getloadavg()[1]:.1f}']), '|', flush=True)


def derive(store: str, image: str, options: str = '') -> None:
    intarsia(store, 'edit', 'debian', '--as', image, '--chroot', '--', 'sh', '-ec', INSTALL, IMAGES[image], options)


def prepare(disk: Path) -> None:
    if not Path('family').exists():
        run(SOURCE / 'interop/teams/pending.sh', disk, 'debian.raw')
        shutil.rmtree('partial', ignore_errors=True)
        intarsia('partial', 'init')
        intarsia('partial', 'checkin', 'debian.raw', 'debian')
        for image in IMAGES:
            derive('partial', image, '-o Dir::Etc::SourceParts=/dev/null')
        os.rename('partial', 'family')


class Patch:
    def __init__(self, advisories: Path) -> None:
        self.options = '--no-boot', '--json', '--advisories', str(advisories)

    def run(self, store: str, expected: str, *arguments: str) -> None:
        results = {each['result'] for each in json.loads(intarsia(store, 'patch', *arguments, *self.options))}
        assert results == {expected}, results

    def measure(self, sample: list[str]) -> None:
        store, alone, rebuilt = 'scratch/store', 'scratch/alone', 'scratch/rebuilt'
        run('cp', '-a', 'family', store)
        with measured('`patch`, the base', 1, store):
            self.run(store, 'released', 'debian')
        for copy in alone, rebuilt:
            run('cp', '-a', store, copy)
        with measured('`patch`, the derived images', len(IMAGES), store):
            self.run(store, 'released', *IMAGES)
        with measured('`patch`, a separate run for each', len(sample), alone):
            for image in sample:
                self.run(alone, 'released', image, '--retry')
        for image in sample:
            different = files(store, image).items() ^ files(alone, image).items()
            assert not different, f'{image} differs in {sorted({path for path, _ in different})}'
        with measured('Rebuilding on the patched base', len(sample), rebuilt):
            for image in sample:
                derive(rebuilt, image)
        self.measure_idle(store)

    def measure_idle(self, store: str) -> None:
        more = [f'image-{number}' for number in range(FLEET - 1 - len(IMAGES))]
        for image, parent in zip(more, cycle(IMAGES)):
            intarsia(store, 'edit', parent, '--as', image, '--', 'touch', f'etc/{image}')
        with measured('`patch`, new images without updates', len(more), store):
            self.run(store, 'current', *more)
        for names in ['debian'], ['debian', *IMAGES, *more]:
            with measured('`patch` with nothing to do', len(names), store):
                self.run(store, 'current', *names)


def files(store: str, image: str) -> dict[str, object]:
    """The attributes and content of each file, without its times."""
    found: dict[str, object] = {}
    with subprocess.Popen([PROGRAM, '-q', '--store', store, 'extract', f'{image}:/', '-'], stdout=subprocess.PIPE) as extract:
        with tarfile.open(fileobj=extract.stdout, mode='r|') as archive:
            for each in archive:
                content = archive.extractfile(each) if each.isfile() else None
                digest = content and hashlib.sha256(content.read()).digest()
                if not VOLATILE.search('/' + each.name):
                    found[each.name] = each.type, each.mode, each.uid, each.gid, each.linkname, digest
    assert extract.returncode == 0
    return found


def check_out(sample: list[str]) -> None:
    for image in sample:
        intarsia('family', 'checkout', image, f'scratch/{image}.raw')


def chroot(sample: list[str]) -> None:
    check_out(sample)
    with measured('apt in a chroot', len(sample), 'scratch'):
        for image in sample:
            assert 'Setting up' in run('unshare', '--mount', 'bash', '-ec', CHROOT, f'scratch/{image}.raw'), f'{image} was not updated'


def customize(sample: list[str]) -> None:
    check_out(sample)
    with measured('`virt-customize --update`', len(sample), 'scratch'):
        for image in sample:
            # Its VM does not use the relay, so the traffic is taken from apt's output.
            run('env', '-u', 'http_proxy', 'virt-customize', '--format=raw', '--add', f'scratch/{image}.raw', '--update')
            log = run('debugfs', '-R', 'cat /tmp/builder.log', f'scratch/{image}.raw?offset={1 << 20}')
            assert 'Setting up' in log, f'{image} was not updated'
            for size, unit in re.findall(r'Fetched ([\d.]+) ([kM])B', log):
                Relay.received.append(float(size) * {'k': 1e3, 'M': 1e6}[unit])


def rebuild(sample: list[str]) -> None:
    with measured('Rebuilding from scratch', len(sample), 'scratch'):
        for image in sample:
            run('bash', '-ec', REBUILD, SOURCE, IMAGES[image], f'scratch/{image}.raw')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('disk', type=Path, help='build 1 of interop/builders/vmdb2.sh')
    parser.add_argument('advisories', type=Path, help="OSV's feed for Debian")
    parser.add_argument('directory', type=Path, help='keeps the images for later runs, and a log')
    parser.add_argument('--peer-images', type=int, default=len(IMAGES), metavar='N', help='time the other ways, except the chroot, for only N images')
    ways = ['patch', 'chroot', 'customize', 'rebuild']
    parser.add_argument('--only', nargs='*', choices=ways, default=ways)
    arguments = parser.parse_args()
    disk, advisories, sample = arguments.disk.resolve(), arguments.advisories.resolve(), list(IMAGES)[:arguments.peer_images]
    os.environ['PATH'] += ':/usr/sbin:/sbin'
    arguments.directory.mkdir(exist_ok=True)
    os.chdir(arguments.directory)
    os.environ['XDG_CACHE_HOME'] = str(Path('scratch/cache').resolve())
    prepare(disk)
    relay = socketserver.ThreadingTCPServer(('127.0.0.1', 0), Relay)
    relay.daemon_threads = True
    threading.Thread(target=relay.serve_forever, daemon=True).start()
    os.environ['http_proxy'] = f'http://127.0.0.1:{relay.server_address[1]}'
    print('| | Images | Seconds | CPU seconds | With the kernel\'s threads | Traffic, MB | Added space, MB | Load average |')
    print('|---|' + '--:|' * 7, flush=True)
    for way in arguments.only:
        run('rm', '-rf', '--one-file-system', 'scratch')
        os.mkdir('scratch')
        if way == 'patch':
            Patch(advisories).measure(sample)
        elif way == 'chroot':
            chroot(list(IMAGES))
        elif way == 'customize':
            customize(sample)
        else:
            rebuild(sample)


main()
