#!/usr/bin/python3 -B
"""guide.py PROGRAM: follows the OpenStack guide, and checks what its transcripts cannot show. guide.sh runs it beside a new cloud."""
import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

from transcript import Transcript

HERE = Path(__file__).resolve().parent
GLANCE, INTARSIA = 'http://controller:9292', 'https://controller:9293/image'
DEBIAN, WEB, SNAPSHOT = '4c6d883f-5b0e-4f7a-9d21-8a3e6c1b7f40', '9e27a1d5-03c8-4b6f-a5e4-71d90f2c38b6', 'd3c86c35-7a14-42e9-b80f-5c6e2a9d1473'
APP = 'app-5e0c71b2'
AS_MEMBER = 'OS_USERNAME=demo OS_PROJECT_NAME=demo'


def shell(command: str) -> None:
    print('+', command, flush=True)
    subprocess.run(['bash', '-euo', 'pipefail', '-c', command], check=True, env={**os.environ, 'here': str(HERE)})


def install(program: str) -> None:
    """Puts the program on the PATH. The server's log would clutter the transcripts."""
    launcher = Path('bin/intarsia').absolute()
    launcher.parent.mkdir()
    launcher.write_text(f'''#!/bin/sh
[ "$1" != serve ] || exec >"$CLOUD_ROOT/var/log/cloud/intarsia.log" 2>&1
exec {shlex.quote(program)} "$@"
''')
    launcher.chmod(0o755)
    os.environ['PATH'] = f'{launcher.parent}:{os.environ["PATH"]}'


def fill_glance() -> None:
    shell('"$here/cloud/guest.sh" debian.qcow2 "This image is unpatched"')
    create = 'openstack image create --disk-format qcow2 --file debian.qcow2 --property hw_firmware_type=uefi -f value -c id'
    shell(f'{create} --public --id {DEBIAN} debian')
    shell(f'{create} --public --id {WEB} web')
    shell(f'{AS_MEMBER} {create} --private --id {SNAPSHOT} db-snapshot')


def serve_updates() -> None:
    """Serves the guest's repository, and writes an advisory for its package. The server ends with the cloud."""
    shell('python3 -m http.server --bind 127.0.0.1 --directory mirror 8099 >/dev/null 2>&1 & . "$here/cloud/wait.sh"; await listens 8099')
    affected = {'package': {'ecosystem': 'Debian:12', 'name': 'demo'},
                'ranges': [{'type': 'ECOSYSTEM', 'events': [{'introduced': '0'}, {'fixed': '2'}]}]}
    Path('osv').mkdir()
    Path('osv/TEST-1.json').write_text(json.dumps({'id': 'TEST-1', 'affected': [affected]}))


def patch_family(guide: Transcript) -> None:
    serve_updates()
    guide.paths['intarsia patch'] = 'intarsia patch --advisories osv --allow-address 127.0.0.1:8099'
    guide.masks[re.compile(r'app-[0-9a-f]{8}')] = APP  # Nova chooses the snapshot's ID
    guide.follow('Patching a family')
    guide.paths[APP] = 'app-' + subprocess.check_output('openstack image list --hidden --name app -f value -c ID'.split(), text=True)[:8]
    # The snapshot has the updated package, and has kept the change that its VM made.
    shell('openstack console log show vm2 >console; grep "demo 2 is installed" console; grep "The disk is used" console')
    # The cloud serves zeros in free blocks.
    shell('intarsia checkout debian-4c6d883f exact.raw; intarsia --store dropped init')
    shell('intarsia --store dropped checkin exact.raw patched --free-space drop; intarsia --store dropped checkout patched patched.raw')
    shell('qemu-img compare -f raw -F raw patched.raw "$CLOUD_ROOT"/srv/volumes/*/volume-*')
    # The client verifies the hash.
    shell(f'{AS_MEMBER} openstack image save --file patched.qcow2 debian; qemu-img compare -f raw -F qcow2 patched.raw patched.qcow2')

    shell('"$here/cloud/guest.sh" debian-next.qcow2 "This image is new"')
    guide.follow("Uploading next month's image")
    shell('openstack image save --file app.qcow2 app; qemu-img convert app.qcow2 app.raw')
    shell('debugfs -R "cat /etc/issue" "app.raw?offset=$((5 << 20))" | grep "This image is new"')


def main() -> None:
    install(sys.argv[1])
    guide = Transcript(HERE / '../../docs/guides/openstack.md', {'/usr/lib/intarsia': shlex.quote(str(HERE.parents[1] / 'app/cli/src/package'))})
    guide.ids.update({image: image for image in (DEBIAN, WEB, SNAPSHOT)})

    guide.follow('Setting up the server')
    shell('. "$here/cloud/wait.sh"; await listens 9293')
    shell(f'OS_TOKEN=$(openstack token issue -f value -c id) SSL_CERT_FILE=server.pem "$here/move.py" {GLANCE} {INTARSIA}')
    fill_glance()
    guide.follow('Moving from Glance')
    guide.follow('Switching over')
    shell('kill -KILL "$(cat "$CLOUD_ROOT/run/cloud/glance-api.pid")"')

    guide.follow('Booting an image')
    guide.follow('Patching images')
    patch_family(guide)
    guide.follow('Undoing a patch')

    guide.follow('Retiring old images')
    # Nova has cached the image, so the rebuild does not prove that its data still exists.
    shell(f'{AS_MEMBER} openstack image save --file original.qcow2 {DEBIAN}; cmp debian.qcow2 original.qcow2')
    guide.follow('Deleting an image')
    assert not guide.remaining(), f'untested sections: {guide.remaining()}'
    print('the OpenStack guide works as printed')


if __name__ == '__main__':
    main()
