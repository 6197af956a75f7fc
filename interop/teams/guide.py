#!/usr/bin/python3 -B
"""Follows the guide for teams, and checks what its transcripts cannot show. run.sh prepares the current directory."""
import itertools
import os
import re
import shutil
import subprocess
from pathlib import Path

from family import OLD_APT, PAGE, Family
from mail import MailServer
from transcript import Transcript

GUIDE = Path(__file__).resolve().parents[2] / 'docs/guides/teams.md'
IMAGES = {'os': 'debian', 'middleware': 'web', 'app': 'shop'}
WORK = Path.cwd()
SERVER = WORK / 'server'
KVM = Path('/dev/kvm')
MAIL_SECONDS = 300


def start_server() -> tuple[subprocess.Popen[str], str]:
    SERVER.mkdir(mode=0o700)
    subprocess.run(['intarsia', '-q', '--store', SERVER / 'store', 'init'], check=True)
    with open(SERVER / 'log', 'w') as log:
        server = subprocess.Popen(['intarsia', '--store', SERVER / 'store', 'serve', '--listen', '127.0.0.1:0'], stdout=subprocess.PIPE,
                                  stderr=log, text=True)
    assert server.stdout
    return server, next(found[1] for line in server.stdout if (found := re.match(r'listening on (\S+?)/?;', line)))


def add_client(guide: Transcript, team: str, url: str) -> None:
    """Adds a team's prompt. Its commands run as 'nobody', who cannot enter the server's directory."""
    token = (SERVER / f'{team}.token').read_text().strip()
    home = WORK / team
    home.mkdir()
    shutil.chown(home, 'nobody')
    groups = f'--groups={KVM.stat().st_gid}' if KVM.exists() else '--clear-groups'
    as_nobody = ['setpriv', '--reuid=nobody', '--regid=nogroup', groups]
    guide.users[team + '$'] = [*as_nobody, 'env', f'HOME={home}', f'INTARSIA_STORE={url}', f'INTARSIA_TOKEN={token}']
    guide.check(f'test -e {SERVER}/store', '', team + '$', status=1)


def await_mail(guide: Transcript, mail: MailServer, shown: str) -> None:
    """Each owner hears only of its own image."""
    expected = {'middleware@example.org': f'...\n{shown}...', 'app@example.org': '...\nshop is derived from web@1, and waits for web,\n...'}
    while expected:
        recipient, text = mail.messages.get(timeout=MAIL_SECONDS)
        print(f'To: {recipient}\n{text}', flush=True)
        assert recipient == 'ops@example.org' or recipient == 'app@example.org' or 'shop' not in text
        if recipient in expected and guide.matches(text, expected[recipient]):
            del expected[recipient]


def check_shop(guide: Transcript, version: str) -> None:
    guide.check(f'intarsia cat {version}:/usr/bin/openssl | cmp - <(intarsia cat debian@3:/usr/bin/openssl)', '', 'app$')
    guide.check(f'intarsia cat {version}:/etc/motd', 'Maintained by the OS team', 'app$')
    guide.check(f'intarsia packages {version} | grep -cw "nginx "', '1', 'app$')
    guide.check(f'intarsia cat {version}:/var/www/html/index.html', PAGE, 'app$')


def check_isolation(guide: Transcript) -> None:
    for team, owner in itertools.permutations(IMAGES, 2):
        refusal = f"intarsia: you need 'write' permission on image '{IMAGES[owner]}';\n..."
        for command in 'edit {} -- true', 'default {}@1':
            guide.check('intarsia ' + command.format(IMAGES[owner]), refusal, team + '$', status=1)


def check_rollback(guide: Transcript) -> None:
    guide.check('intarsia patch debian', '...\ndebian: a rollback keeps out\n...', 'os$', status=1)
    guide.check("intarsia versions debian --json | jq -c 'map(.default)'", '[false,true,false]', 'os$')


def follow(guide: Transcript, url: str, mail: MailServer) -> None:
    guide.users['admin#'] = ['env', f'--chdir={SERVER}', f'HOME={SERVER}', f'INTARSIA_STORE={SERVER}/store']
    for team in IMAGES:
        (SERVER / f'{team}.password').write_text(os.urandom(16).hex())
    guide.follow('Creating the accounts')
    for team in IMAGES:
        add_client(guide, team, url)

    Path('index.html').write_text(PAGE)
    guide.follow('Building the images')
    guide.follow('Who may change an image', status=1)
    check_isolation(guide)

    [shown_mail] = re.findall(r'(?ms)^```text\n(.*?)^```', guide.sections['Waiting for a base'])
    guide.follow('Patching the base image')
    guide.follow('Waiting for a base', status=1)
    await_mail(guide, mail, shown_mail)
    guide.follow('Passing the updates on')
    check_shop(guide, 'shop')
    for team, image in IMAGES.items():
        family = Family(guide.users[team + '$'])
        family.check_release(image)
        family.check_idle_night(image)

    guide.follow('Going back')
    check_rollback(guide)
    assert not guide.remaining(), guide.remaining()


def main() -> None:
    mail = MailServer()
    guide = Transcript(GUIDE, {'smtp://mail.example.org': mail.url, 'apt-get': OLD_APT})
    guide.masks |= {
        re.compile(r'\d+ files'): 'FILES',
        # These depend on the updates and advisories that Debian has published.
        re.compile(r'(?m)(?<=  )\d[-\d>+ ]*(?= (passed +released|blocked)$)'): 'COUNTS',
        re.compile(r'web@[23]'): 'web@PATCHED',
    }
    server, url = start_server()
    try:
        follow(guide, url, mail)
    finally:
        server.terminate()
        server.wait()
    print('ok: the guide for teams')


main()
