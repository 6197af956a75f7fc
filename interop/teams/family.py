"""Checks the images 'debian', 'web' and 'shop' after they were patched."""
import json
import re
import subprocess

PAGE = '<h1>Shop</h1>\n'
# The security repository is hidden while the images are built, so that their own packages need updates too.
OLD_APT = 'apt-get -o Dir::Etc::SourceParts=/dev/null'
MAX_EXTRA_BYTES = 20 << 20


class Family:
    def __init__(self, user: list[str]) -> None:
        """The user's words precede each command."""
        self.user = user

    def intarsia(self, *arguments: str) -> str:
        result = subprocess.run([*self.user, 'intarsia', *arguments], stdout=subprocess.PIPE, text=True)
        assert result.returncode == 0, result.stdout
        return result.stdout

    def versions(self, image: str) -> list[dict]:
        return json.loads(self.intarsia('versions', image, '--json'))

    def packages(self, version: str) -> dict[str, dict[str, str]]:
        stanzas = self.intarsia('cat', version + ':/var/lib/dpkg/status').strip().split('\n\n')
        fields = [dict(re.findall(r'(?m)^(\S+): (.*)', stanza)) for stanza in stanzas]
        return {each['Package']: each for each in fields if each['Status'].endswith(' installed')}

    def check_release(self, image: str) -> None:
        first, *_, last = self.versions(image)
        assert last['default'] and last['status']['state'] == 'released' and last['status']['boot']['result'] == 'passed', last
        old, new = self.packages(image + '@1'), self.packages(image)
        [old_kernel], [new_kernel] = ([name for name in each if re.match(r'linux-image-\d', name)] for each in (old, new))
        assert old_kernel != new_kernel, 'the kernel was not updated; Debian may have had no update since its point release'
        assert 'apparmor' not in new, 'a package was installed that the kernel only recommends'
        assert 'ssh_host_' not in self.intarsia('ls', image + ':/etc/ssh')
        if image != 'debian':
            assert 'nginx' in new and new['libssl-dev']['Version'] == self.packages('debian')['libssl3']['Version']
        old_bytes, new_bytes = (sum(int(package['Installed-Size']) << 10 for package in each.values()) for each in (old, new))
        growth = last['dataBytes'] - first['dataBytes']
        print(f'{image}: the data grew by {growth / 2**20:.1f} MiB, and the packages by {(new_bytes - old_bytes) / 2**20:.1f} MiB', flush=True)
        assert growth <= new_bytes - old_bytes + MAX_EXTRA_BYTES

    def check_idle_night(self, *images: str) -> None:
        """No version is created, and none is booted again."""
        def history() -> list:
            return [(each['version'], each['status']['boot']) for image in images for each in self.versions(image)]

        before = history()
        outcomes = json.loads(self.intarsia('patch', *images, '--json'))
        assert [each['result'] for each in outcomes] == ['current'] * len(images), outcomes
        assert history() == before
