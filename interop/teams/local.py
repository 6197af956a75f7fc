#!/usr/bin/python3 -B
"""Patches three generations of images with one command and default settings. run.sh prepares the current directory."""
from pathlib import Path

from family import OLD_APT, PAGE, Family

IMAGES = 'debian', 'web', 'shop'

family = Family(['env', f'HOME={Path.cwd()}', f'INTARSIA_STORE={Path.cwd()}/store'])
family.intarsia('init')
family.intarsia('checkin', 'debian.raw', 'debian')
family.intarsia('edit', 'debian', '--as', 'web', '--chroot', '--', 'sh', '-c', f'{OLD_APT} update && {OLD_APT} -y install nginx libssl-dev')
family.intarsia('edit', 'web', '--as', 'shop', '--', 'sh', '-c', 'printf %s "$0" >var/www/html/index.html', PAGE)

print(family.intarsia('patch', '--derived-from', 'debian'), flush=True)
for image in IMAGES:
    family.check_release(image)
assert family.intarsia('cat', 'shop:/var/www/html/index.html') == PAGE
family.check_idle_night(*IMAGES)
print('ok: a family in a local store')
