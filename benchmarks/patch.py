#!/usr/bin/python3 -B
"""Installs Debian's pending security updates in a base and ten derived images, with `patch` and in three other ways.

Needs root, a Debian mirror, mmdebstrap and libguestfs. The mirror must serve both repositories by HTTP.
"""
import argparse
import json
import os
import re
import resource
import shutil
import socket
import socketserver
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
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
    """Seconds, CPU seconds, MB received and MB in the directory."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return [time.monotonic(), usage.ru_utime + usage.ru_stime, sum(Relay.received) / 1e6, int(run('du', '-sB1', directory).split()[0]) / 1e6]


@contextmanager
def measured(title: str, images: int, directory: str) -> Iterator[None]:
    before = counters(directory)
    yield
    figures = [f'{new - old:,.0f}' for old, new in zip(before, counters(directory))]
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


def patch(sample: list[str], advisories: Path) -> None:
    store, copy = 'scratch/store', 'scratch/copy'
    options = '--no-boot', '--advisories', str(advisories)
    run('cp', '-a', 'family', store)
    with measured('`patch`, the base', 1, store):
        intarsia(store, 'patch', 'debian', *options)
    run('cp', '-a', store, copy)
    with measured('`patch`, the derived images', len(IMAGES), store):
        outcomes = json.loads(intarsia(store, 'patch', *IMAGES, '--json', *options))
    assert {each['result'] for each in outcomes} == {'released'}
    with measured('`patch` with nothing to do', len(IMAGES) + 1, store):
        outcomes = json.loads(intarsia(store, 'patch', '--all', '--json', *options))
    assert {each['result'] for each in outcomes} == {'current'}
    with measured('Rebuilding on the patched base', len(sample), copy):
        for image in sample:
            derive(copy, image)


def customize(sample: list[str]) -> None:
    for image in sample:
        intarsia('family', 'checkout', image, f'scratch/{image}.raw')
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
    parser.add_argument('--peer-images', type=int, default=len(IMAGES), metavar='N', help='time the other ways for only N images')
    parser.add_argument('--only', nargs='*', choices=['patch', 'customize', 'rebuild'], default=['patch', 'customize', 'rebuild'])
    arguments = parser.parse_args()
    disk, advisories, sample = arguments.disk.resolve(), arguments.advisories.resolve(), list(IMAGES)[:arguments.peer_images]
    os.environ['PATH'] += ':/usr/sbin:/sbin'
    arguments.directory.mkdir(exist_ok=True)
    os.chdir(arguments.directory)
    prepare(disk)
    relay = socketserver.ThreadingTCPServer(('127.0.0.1', 0), Relay)
    relay.daemon_threads = True
    threading.Thread(target=relay.serve_forever, daemon=True).start()
    os.environ['http_proxy'] = f'http://127.0.0.1:{relay.server_address[1]}'
    print('| | Images | Seconds | CPU seconds | Traffic, MB | Added space, MB | Load average |\n|---|' + '--:|' * 6, flush=True)
    for way in arguments.only:
        run('rm', '-rf', '--one-file-system', 'scratch')
        os.mkdir('scratch')
        if way == 'patch':
            patch(sample, advisories)
        elif way == 'customize':
            customize(sample)
        else:
            rebuild(sample)


main()
