#!/usr/bin/env python3
"""Writes the stores that StoreFormatsTest opens. Usage: stores.py BUILDS [FIXTURE...]

Each fixture is written by a build of its own format, which compile.sh puts into BUILDS/COMMIT unless it is there. That build then
reads the store, and its answers become the test's expectations. Needs root, FUSE and build/packages.txt.

Write a fixture once, and never replace it. For a new format, add a function with @fixture, and name only that one.

An archive holds store/, or a cluster's bucket/, database.sql and local/; also expected.json, and the key of an encrypted store.
"""
import glob
import hashlib
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from urllib.request import ProxyHandler, Request, build_opener

HERE = Path(__file__).resolve().parent
ARCHIVES = HERE.parent / 'src/test/resources/stores'
FIXTURES = {}
fetch = build_opener(ProxyHandler({})).open


def shell(command, **options):
    return subprocess.run(command, shell=True, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, **options).stdout


def sha256(data):
    return hashlib.sha256(data).hexdigest()


def free_port():
    with socket.create_server(('127.0.0.1', 0)) as listener:
        return listener.getsockname()[1]


def wait_until(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, 'timed out'
        time.sleep(0.1)


def make_disks():
    """Two ext4 disks, a qcow2 file of the second, and a disk with a file that fscrypt has encrypted."""
    shell('''set -e
        mkdir -p tree/etc && echo hello >tree/etc/greeting && seq 30000 >tree/etc/numbers && ln -s greeting tree/etc/link
        mke2fs -q -t ext4 -O ^has_journal -d tree first.raw 2M
        rm tree/etc/greeting && seq 30001 >tree/etc/numbers
        mke2fs -q -t ext4 -O ^has_journal -d tree second.raw 2M
        qemu-img convert -c -O qcow2 second.raw second.qcow2
        cp first.raw absent.raw && debugfs -w -R 'sif /etc/greeting flags 0x80800' absent.raw
        echo 'correct horse battery staple' >password''')


class Store:
    """A store in the directory 'archive', and the build that writes it."""

    def __init__(self, program, cleanup):
        self.program, self.cleanup = program, cleanup
        self.options = '--store archive/store'
        self.readings = []
        self.dump = lambda: None

    def __call__(self, *commands):
        for command in commands:
            output = shell(f'{self.program} {self.options} {command}')
        return output

    def init(self, encrypted=False):
        """Creates the store with two versions of 'web'."""
        if encrypted:
            shutil.copy('password', 'archive/key')
            self.options += ' --key-file archive/key'
        self('init --encrypt' if encrypted else 'init', 'checkin first.raw web --message first', 'checkin second.raw web')
        self.expect('list --json', 'config --json')
        self.expect_versions('web', 1, 2)

    def expect(self, *commands):
        """Adds commands that are run on the finished store. The word OUT stands for a file that a command writes."""
        self.readings += commands

    def expect_versions(self, image, *numbers):
        self.expect(f'versions {image} --json')
        for version in (f'{image}@{number}' for number in numbers):
            self.expect(f'show {version} --json', f'ls -R {version}:/ --json', f'cat {version}:/etc/numbers', f'checkout {version} OUT')

    def expect_live(self, *names):
        self.expect('live --json')
        for name in names:
            self.expect(f'commit {name} from-{name}', f'checkout from-{name} OUT')

    def answer(self, command):
        entry = {'command': command}
        output = self(command)
        if command.endswith('--json'):
            entry['json'] = json.loads(output)
        elif 'OUT' in command:
            entry['sha256'] = sha256(Path('OUT').read_bytes())
            os.remove('OUT')
        elif command.startswith('cat '):
            entry['sha256'] = sha256(output)
        return entry

    @contextmanager
    def running(self, command):
        """Runs a server, from its first line of output to the end of the block."""
        with subprocess.Popen(shlex.split(f'{self.program} {self.options} {command}'), stdout=subprocess.PIPE) as server:
            try:
                assert server.stdout.readline(), command
                yield server
            finally:
                server.terminate()
                server.communicate()

    def write(self, name, pattern, flush=True):
        """Writes to a live image as a VM does. Without a flush, the server is killed while the client is connected."""
        with self.running(f'nbd live/{name} --listen unix:{os.getcwd()}/nbd') as server:
            steps = [f'h.pwrite(bytes([{pattern}]) * 6144, {(1024 + 8 * pattern) << 10})', 'h.zero(8192, 2000 << 10)',
                     'h.flush()' if flush else f'import os; os.kill({server.pid}, 9)']
            shell(f"/usr/bin/python3 -m nbd -u 'nbd+unix:///live/{name}?socket=nbd' -c '{'; '.join(steps)}'")
        Path('nbd').unlink(missing_ok=True)

    def boot(self):
        """Creates the live image 'vm', with saved options."""
        # The options are saved once QEMU has started. The disk does not boot, but must seem to allow a login.
        shell('''set -e; cp -r tree system && mkdir -p system/usr/sbin system/usr/lib/tmpfiles.d
            touch system/usr/sbin/sshd system/usr/lib/tmpfiles.d/provision.conf && mke2fs -q -t ext4 -O ^has_journal -d system system.raw 2M''')
        with open('system.raw', 'r+b') as disk:
            disk.write(b'\xeb\xfe'.ljust(510, b'\0') + b'\x55\xaa')  # a boot sector that loops
        self('checkin system.raw system', 'clone system vm')
        shell(f'! {self.program} {self.options} run live/vm --no-kvm --no-network --memory 256MiB --timeout 3s --port {free_port()}:80')
        self.has('live/*/vm-options')

    @contextmanager
    def mounted(self):
        os.makedirs('live', exist_ok=True)
        with self.running('mount --live live'):
            try:
                yield
            finally:
                self('umount live')

    def files(self):
        """The digests of the files in the live directory."""
        if not os.path.exists('archive/store/directory'):
            return {}
        with self.mounted():
            return {str(file.relative_to('live')): sha256(file.read_bytes()) for file in Path('live').rglob('*') if file.is_file()}

    def has_records(self, version):
        """Checks that this is the highest version of a record."""
        files = glob.glob('archive/store/records/*.rec')
        highest = max(Path(file).read_bytes()[8] for file in files)
        assert highest == version, highest

    def has(self, pattern):
        assert glob.glob('archive/store/' + pattern), pattern

    def cluster(self):
        """Moves to a new bucket and database on the loopback interface."""
        bucket = subprocess.Popen([sys.executable, HERE.parent / 'bucket.py', '.'])
        self.cleanup.callback(bucket.terminate)
        wait_until(lambda: os.path.exists('port') and os.path.getsize('port'))
        endpoint, port = 'http://127.0.0.1:' + Path('port').read_text(), free_port()
        postgres = 'setpriv --reuid=postgres --regid=postgres --init-groups -- ' + glob.glob('/usr/lib/postgresql/*/bin')[0]
        shell(f'''set -e; chmod 711 . && install -d -o postgres database && cd database
            {postgres}/initdb --no-sync -A trust -D data -U intarsia -E UTF8 --locale=C.UTF-8
            {postgres}/pg_ctl -D data -w -l log -o '-c listen_addresses=127.0.0.1 -c unix_socket_directories= -p {port}' start''')
        self.cleanup.callback(shell, f'{postgres}/pg_ctl -D data -m immediate stop', cwd=os.path.abspath('database'))
        for host, directory in ('this', 'archive/local'), ('other', 'other'):
            Path(host + '.toml').write_text(f'''
                s3 = {{ endpoint = "{endpoint}", bucket = "images", access-key = "key", secret-key = "secret" }}
                database = {{ url = "jdbc:postgresql://127.0.0.1:{port}/postgres", user = "intarsia", password = "" }}
                local.directory = "{os.path.abspath(directory)}"''')
        self.options = '--store this.toml'

        def dump():
            script = shell(f'pg_dump -h 127.0.0.1 -p {port} -U intarsia postgres')
            Path('archive/database.sql').write_bytes(re.sub(rb'(?m)^\\(un)?restrict .*', b'', script))  # unknown to an older psql
            for key in re.findall('<Key>(.*?)</Key>', fetch(endpoint + '/images').read().decode()):
                file = Path('archive/bucket', key)
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(fetch(f'{endpoint}/images/{key}').read())
        self.dump = dump

    @contextmanager
    def serving(self):
        """Runs a server with a cloud, and yields its URL."""
        keystone = ThreadingHTTPServer(('127.0.0.1', 0), Keystone)
        Thread(target=keystone.serve_forever, daemon=True).start()
        port = free_port()
        with self.running(f'serve --listen 127.0.0.1:{port} --keystone http://127.0.0.1:{keystone.server_port}'):
            yield f'http://127.0.0.1:{port}'
        keystone.shutdown()

    def publish_deleted_data(self):
        """Publishes a disk with a deleted file. archive/served.json gets the SHA-256 of each path that the server offers for it."""
        shell('''set -e; cp -r tree keyed && seq -f DELETED-KEY-%g 100 >keyed/key
            mke2fs -q -t ext4 -O ^has_journal -d keyed deleted.raw 2M && debugfs -w -R 'rm key' deleted.raw''')
        self('init', 'checkin deleted.raw web', 'checkin deleted.raw linked', 'checkin deleted.raw private', 'publish web')
        link = json.loads(self('publish linked --secret --json'))['url'].split('/', 3)[3]
        with self.serving() as server:
            def get(path):
                return fetch(Request(f'{server}/{path}', headers={'X-Auth-Token': 'token'})).read()
            image = json.loads(get('image/v2/images?name=web'))['images'][0]['id']
            paths = [link, f'image/v2/images/{image}/file', 'files/private/1/private-1.raw']
            paths += [f'files/web/1/{name}' for name in ('web-1.raw', 'web-1.qcow2', 'SHA256SUMS')]
            Path('archive/served.json').write_text(json.dumps({'/' + path: sha256(get(path)) for path in paths}, indent=1))
        self.expect_versions('web', 1)

    def upload_to_openstack(self):
        """Creates the image 'cloud' through the Image API."""
        image = '11111111-2222-4333-8444-555555555555'
        properties = {'id': image, 'name': 'cloud', 'disk_format': 'raw', 'container_format': 'bare', 'hw_disk_bus': 'scsi'}
        with self.serving() as server:
            for method, path, kind, body in (('POST', '', 'json', json.dumps(properties).encode()),
                                             ('PUT', f'/{image}/file', 'octet-stream', Path('first.raw').read_bytes())):
                headers = {'X-Auth-Token': 'token', 'Content-Type': 'application/' + kind}
                fetch(Request(f'{server}/image/v2/images{path}', body, headers, method=method)).read()
        return 'cloud-11111111'


class Keystone(BaseHTTPRequestHandler):
    """Accepts every token."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        token = {'project': {'id': 'team'}, 'roles': [{'name': 'admin'}], 'expires_at': '2099-01-01T00:00:00.000000Z'}
        self.wfile.write(json.dumps({'token': token}).encode())


def fixture(name, commit):
    """Registers a function that fills a store. The name begins with the number of the format."""
    return lambda fill: FIXTURES.update({name: (commit, fill)})


@fixture('01', '7f221c635')
def versions(store):
    store.init()
    store('checkin second.qcow2 old --derived-from web@1', 'checkin first.raw old', 'remove old@2', 'rename old app',
          'default web 1', 'lock app', 'config gc.slack 4%')
    store.has_records(2)
    store.expect_versions('app', 1)
    store.expect('provenance app --json')


@fixture('01-encrypted', '7f221c635')
def encrypted(store):
    store.init(encrypted=True)
    store.expect('key list --json')


@fixture('02', 'ecdd4f2f2')
def epochs_and_absent_data(store):
    store.init(encrypted=True)
    store('checkin absent.raw absent', 'key rotate --reencrypt')
    store.has('packs/*/*.2.pack')
    assert b'encrypted' in store('ls absent:/etc --json')
    store.expect_versions('absent', 1)
    store.expect('key list --json')


@fixture('03', '1536ac35b')  # the last commit of this format; the first has no command for live images
def live_images(store):
    store.init()
    store('clone web@1 vm', 'clone web@2 gone', 'discard gone')
    store.write('vm', 1)
    store('commit vm app')
    store.write('vm', 2)
    store.has_records(3)
    store.expect_versions('app', 1)
    store.expect_live('vm')


@fixture('04', 'c666f377a')
def authors_and_permissions(store):
    store.init()
    store('user add anna.test --password-file password --group web', 'access web --grant @web:write --grant @everybody:read',
          'access web --owner anna.test', 'describe web "a web server"', 'label web tier=front', 'lock web --reason audit')
    store.has_records(4)
    store.expect('log --json', 'access web --json', 'user --json')


@fixture('05', 'c666f377a')
def recipes_and_pushed_numbers(store):
    store.init()
    store('checkin second.qcow2 kept --keep-file')
    shell(f'for words in init "checkin first.raw far" "checkin first.raw far" "checkin second.raw far" "remove far@1" "remove far@2" '
          f'"push --all $PWD/archive/store"; do {store.program} --store source $words || exit; done')
    store.has_records(5)
    store.expect_versions('kept', 1)
    store.expect_versions('far', 3)
    store.expect('checkout kept OUT --original')


@fixture('06', 'c666f377a')
def hosts_of_live_images(store):
    store.cluster()
    store.init()
    shell(f'{store.program} --store other.toml clone web@1 moved')
    store('takeover moved', 'clone web@2 vm')
    store.write('vm', 1)
    store.expect('log --json')
    store.expect_live('vm')


@fixture('07', '16ef71bbf')
def unflushed_writes(store):
    store.init()
    store('clone web@1 vm')
    store.write('vm', 1)
    store.write('vm', 2, flush=False)
    assert any(Path(glob.glob('archive/store/live/*/layers/*/unflushed')[0]).read_bytes()[:8])
    store.has_records(4)
    store.expect_live('vm')


@fixture('08', '16ef71bbf')
def undeleted_versions(store):
    store.init()
    store('config undelete.days 7', 'remove web@1', 'undelete web@1')
    store.has_records(7)
    store.expect('log --json')


@fixture('09', '796f59872')
def protected_versions(store):
    store.init()
    store('protect web@1', 'protect web@2', 'unprotect web@2')
    store.has_records(8)
    store.expect('log --json')


@fixture('10', '1d4a22294')
def spare_copies_and_lost_records(store):
    store.init()
    store('describe web lost', 'label web tier=front', 'config gc.slack 4%', 'user add anna.test --password-file password')
    shell('rm archive/store/records/0000000000000003* archive/store/catalog.db*')
    shell(f'{store.program} {store.options} repair || true')
    store('repair --accept-lost-records')
    store.has_records(9)
    store.has('records/*-copy')
    store.has('settings.copy')
    store.expect('log --json', 'user --json')


@fixture('11', '1d4a22294')
def vm_options(store):
    store.init()
    store.boot()
    store.expect_live()


@fixture('12', 'ad445ae00')
def inventory(store):
    store.init()
    store('config gc.slack 4%', 'user add anna.test --password-file password', 'token create nightly --user anna.test', 'publish web',
          f'mirror {os.getcwd()}/mirror')
    image = store.upload_to_openstack()
    store('verify')
    for pattern in 'inventory/complete', 'service/copies/tokens.*', 'service/mirror-history.*', 'service/glance-position.*':
        store.has(pattern)
    store.has_records(5)  # an upload keeps its file
    store.expect_versions(image, 1)
    store.expect('user --json', 'token --json', 'publish --json')


@fixture('13', 'ad445ae00')
def states(store):
    store.init()
    store('checkin first.raw web', 'default web@2', 'checkin second.raw web --keep-default', 'config access.default read')
    image = store.upload_to_openstack()
    store(f'checkin second.raw app --derived-from {image}', 'access app --grant @everybody:read', 'verify')
    assert shell('grep -rla inherited archive/store/service/glance')
    store.has_records(10)
    store.expect('show web@3 --json', 'show web@4 --json')
    store.expect_versions(image, 1)
    store.expect_versions('app', 1)
    store.expect('log --json')


@fixture('13-published', 'ad445ae00')
def exact_links(store):
    store.publish_deleted_data()
    store('checkin deleted.raw web', 'checkin deleted.raw web --keep-default')  # the list of publications has not seen these
    store.expect('publish --json')


@fixture('14', 'ad445ae00')
def live_directory(store):
    store.init()
    with store.mounted():
        store('clone web@1 live/vm.raw')
        shell('cp -r tree live && echo written | dd of=live/vm.raw bs=1k seek=1500 conv=notrunc,fsync')
    store(f'mirror {os.getcwd()}/mirror')  # takes a checkpoint
    assert Path('archive/store/directory/names.db').read_bytes()[63] == 2
    assert shell('grep -rla .checkpoint- archive/store/records')


@fixture('15', 'ad445ae00')
def groups_and_sizes(store):
    store.cluster()
    store.init()
    store('clone web@1 system', 'clone web@2 data', 'resize data 3MiB')
    drives = ' '.join(f'-drive if=none,format=raw,file=nbd+unix:///live/{name}?socket=nbd' for name in ('system', 'data'))
    with store.running(f'node --nbd unix:{os.getcwd()}/nbd --listen 127.0.0.1:{free_port()}'):
        shell(f'timeout 8 qemu-system-x86_64 -machine none -nodefaults -display none {drives} || true')
    store.write('data', 1)
    store.expect('log --json')
    store.expect_live('data')


@fixture('16', '311ff47dd')
def trust(store):
    store.init()
    store('checkin second.qcow2 kept --keep-file', 'config access.default read', 'clone web@1 vm')
    store.write('vm', 1)
    store('commit vm booted', 'checkin second.raw app --derived-from booted')
    image = store.upload_to_openstack()
    store.has_records(12)
    for name in 'kept', 'booted', 'app', image:
        store.expect_versions(name, 1)
    store.expect('checkout kept OUT --original', 'log --json')


@fixture('17', '78b3fd00c')
def zeroed_ranges(store):
    store.publish_deleted_data()
    store.has('service/zeroed/*')
    store.expect('publish --json')


@fixture('18', 'b045334c5')
def patch_records(store):
    store.init()
    store('checkin first.raw app --derived-from web@1', 'checkin first.raw web --keep-default')
    Path('accepted').write_text('CVE-2024-3094\n')
    store('patch web --save --no-boot --reject-findings HIGH --ignorefile accepted', 'patch app --save --run true --exclude')
    os.mkdir('advisories')
    store('patch web --advisories advisories || true')  # the disk has no package manager
    store.has_records(13)
    store.expect_versions('web', 3)
    store.expect_versions('app', 1)
    store.expect('show web --attempts --json', 'log --json')


@fixture('18-rotated', '2c4f55296')
def rotated_layers(store):
    store.init(encrypted=True)
    store.boot()
    store.write('vm', 1)
    store('key rotate')
    store.write('vm', 2)
    shutil.rmtree('archive/store/read-cache')  # keeps the archive small
    store.has('key-rotation')
    assert sorted(file.read_bytes()[8] for file in Path('archive/store/live').glob('*/layers/*/blocks')) == [2, 3]
    assert next(Path('archive/store/live').glob('*/vm-options')).read_text().startswith('intarsia-sealed')
    store.expect('key list --json')
    store.expect_live('vm')


@fixture('18-evidence', '3fc575431')
def evidence(store: Store) -> None:
    shell("""set -e; mkdir -p tree/var/lib/dpkg advisories && touch tree/var/lib/dpkg/status
        printf '%s\\n' ID=debian VERSION_ID=12 >tree/etc/os-release
        for name in base updated app; do
          cp -a tree $name && { [ $name = base ] || echo $name >$name/etc/$name; } && mke2fs -q -t ext4 -d $name $name.raw 8M
        done""")
    store('init', 'checkin base.raw base', 'checkin app.raw app --derived-from base', 'checkin updated.raw base')
    store('patch app --no-boot --advisories advisories || true')  # the rebase succeeds, but the disk has no package manager
    store.has('service/evidence/*')
    store.expect('versions app --json', 'show app --attempts --json', 'show app --attempt latest --json')


@fixture('18-journal', '3fc575431')
def journal(store: Store) -> None:
    """The host 'other' is lost with its overlay, so only the journal has its flushed writes."""
    store.cluster()
    store.init()
    store('clone web@1 local --durability local')
    store.options = '--store other.toml'
    store('clone web@2 vm')
    with store.running(f'node --nbd unix:{os.getcwd()}/nbd --listen 127.0.0.1:{free_port()}') as node:
        # The first entry is in the database, and the second in the bucket.
        steps = ['h.pwrite(bytes([1]) * 6144, 1032 << 10)', 'h.flush()', 'import os, random',
                 'h.pwrite(random.Random(1).randbytes(520 << 10), 1100 << 10)', 'h.flush()', f'os.kill({node.pid}, 9)']
        shell(f"/usr/bin/python3 -m nbd -u 'nbd+unix:///live/vm?socket=nbd' -c '{'; '.join(steps)}'")
    shutil.rmtree('other')
    store.options = '--store this.toml'
    store.expect('log --json', 'takeover vm --force', 'commit vm from-vm', 'checkout from-vm OUT')


@fixture('19', '237e940cb')
def tagged_fields(store: Store) -> None:
    """Two candidates, whose records say why they were held back."""
    store.init()
    store('checkin first.raw web --keep-default', 'checkin absent.raw web --derived-from web@1 --keep-default')
    store.has_records(15)
    store.expect_versions('web', 3, 4)


def write(name, builds):
    commit, fill = FIXTURES[name]
    program = builds / commit / 'intarsia'
    if not program.exists():
        subprocess.run([HERE / 'compile.sh', commit, program.parent], check=True)
    with tempfile.TemporaryDirectory(prefix='stores') as work, ExitStack() as cleanup:
        os.chdir(work)
        os.environ.update(HOME=work, LC_ALL='C.UTF-8', INTARSIA_HOST_CONFIG='/dev/null')
        os.mkdir('archive')
        make_disks()
        store = Store(program, cleanup)
        fill(store)
        store.dump()
        shell('tar -cSf fixture.tar --exclude=reserve -C archive .')  # before any reading changes the store
        expected = {'commit': commit, 'files': store.files(), 'readings': [store.answer(each) for each in store.readings]}
        Path('expected.json').write_text(json.dumps(expected, indent=1))
        ARCHIVES.mkdir(exist_ok=True)
        (ARCHIVES / f'{name}.tar.gz').write_bytes(shell('tar -rf fixture.tar ./expected.json && gzip -9nc fixture.tar'))


if __name__ == '__main__':
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    directory = Path(sys.argv[1]).resolve()
    for chosen in sys.argv[2:] or FIXTURES:
        write(chosen, directory)
