"""Runs the examples of a guide, and compares their output with what the guide shows."""
import re
import subprocess
import time
from pathlib import Path

ID = re.compile(r'\b[0-9a-f]{8}(?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\b')
QUANTITY = re.compile(r'(\d+ min )?[\d.]+ (s|ms|B|KiB|MiB)\b')
# The guides omit this line, which depends on the host.
BACK_END = re.compile(r'(?m)^intarsia: opening .*')
# These commands show the result of work that continues in the background.
POLLED = re.compile(r'openstack (console log|server|volume) show ')
# A prompt may name a user, and a command may continue on lines that start with '> '.
PROMPT = r'(?:\w*\$|\w+#)'
EXAMPLE = re.compile(rf'(?ms)^({PROMPT}) (.*?)\n(?!> )(.*?)(?=^{PROMPT} |\Z)')
POLL_SECONDS = 600
TIMEOUT_SECONDS = 4 * 3600  # patch may run in an emulated VM


class Transcript:
    """An ID in the guide stands for the ID that first appears in its place, and for no other.

    A line of three dots stands for omitted output.
    """

    def __init__(self, guide: Path, paths: dict[str, str]) -> None:
        self.sections = dict(re.findall(r'(?ms)^##+ (.*?)\n(.*?)(?=^##|\Z)', guide.read_text()))
        self.paths = paths
        self.ids: dict[str, str] = {}
        # For each prompt, the words that start its shell.
        self.users: dict[str, list[str]] = {'$': []}
        # Text that varies between runs.
        self.masks = {BACK_END: '', ID: 'ID', QUANTITY: 'QUANTITY'}

    def follow(self, heading: str, status: int = 0) -> None:
        """Runs a section's sh blocks, and checks its console blocks, whose commands must exit with the status."""
        blocks = self.blocks(self.sections.pop(heading))
        assert blocks, f'no examples under "{heading}"'
        for language, block in blocks:
            if language == 'sh':
                print(block, end='', flush=True)
                subprocess.run(['bash', '-ec', block], check=True)
            else:
                for prompt, command, shown in EXAMPLE.findall(block):
                    self.check(command.replace('\n> ', '\n'), shown, prompt, status)

    def remaining(self) -> list[str]:
        return [heading for heading, text in self.sections.items() if self.blocks(text)]

    @staticmethod
    def blocks(text: str) -> list[tuple[str, str]]:
        return re.findall(r'(?ms)^```(sh|console)\n(.*?)^```', text)

    def normalized(self, output: str) -> str:
        output = re.sub(r'(?m)^intarsia: opening .*\n', '', output)  # the back end depends on the host
        for pattern, replacement in self.masks.items():
            output = pattern.sub(replacement, output)
        return ''.join(word + ' ' for word in output.split())

    def matches(self, output: str, shown: str) -> bool:
        parts = [re.escape(self.normalized(part)) for part in re.split(r'(?m)^\.\.\.$', shown)]
        return re.fullmatch('(?:.* )?'.join(parts), self.normalized(output)) is not None

    def check(self, command: str, shown: str, prompt: str = '$', status: int = 0) -> None:
        for name, actual in (self.paths | self.ids).items():
            command = command.replace(name, actual)
        print(prompt, command, flush=True)
        deadline = time.monotonic() + POLL_SECONDS
        while True:
            result = subprocess.run([*self.users[prompt], 'bash', '-o', 'pipefail', '-c', command], stdout=subprocess.PIPE,
                                    stderr=subprocess.STDOUT, text=True, timeout=TIMEOUT_SECONDS)
            matches = result.returncode == status and self.matches(result.stdout, shown)
            if matches or not POLLED.match(command) or time.monotonic() > deadline:
                break
            time.sleep(15)
        print(result.stdout, end='', flush=True)
        assert matches, f'the exit status is {result.returncode}, and the guide shows:\n{shown}'
        for name, actual in zip(ID.findall(shown), ID.findall(result.stdout)):
            assert self.ids.setdefault(name, actual) == actual, f'expected {self.ids[name]} instead of {actual}'
        assert len(set(self.ids.values())) == len(self.ids), f'the guide shows different IDs for one thing: {self.ids}'
