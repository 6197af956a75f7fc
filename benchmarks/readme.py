#!/usr/bin/env python3
"""readme.py CORPUS SYSTEM.raw SERVER.raw RESULTS: measures the figures of the README, and prints their table.

CORPUS is the small corpus of compare.sh, SYSTEM.raw a disk for guest-io.sh, and SERVER.raw a disk made by server-disk.sh.
Each benchmark's full output is saved in the directory RESULTS. An interrupted run of the same build resumes from there.
Needs root, restic, an idle machine, and whatever the benchmarks below need.
"""
import os
import re
import statistics
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent


@dataclass(frozen=True)
class Row:
    task: str
    ours: float
    reference: str
    theirs: float
    unit: str = "s"

    def markdown(self) -> str:
        ours, theirs, ratio = (rounded(value) for value in (self.ours, self.theirs, self.ours / self.theirs))
        return f"| {self.task} | {ours} {self.unit} | {self.reference}: {theirs} {self.unit} | {ratio} |"


def rounded(value: float) -> str:
    return f"{value:.{2 if value < 1 else 1 if value < 20 else 0}f}"


def link(text: str, target: str) -> str:
    return f"[{text}](benchmarks/results/{target})"


def run(saved: Path, script: str, *arguments: str, **environment: str) -> str:
    if not saved.exists():
        print(f"readme.py: measuring {saved.stem}", file=sys.stderr)
        result = subprocess.run([HERE / script, *arguments], env=os.environ | environment, stdout=subprocess.PIPE, text=True)
        if result.returncode != 0:
            sys.exit(f"{result.stdout}readme.py: {script} exited with status {result.returncode}")
        saved.write_text(result.stdout)
    return saved.read_text()


def figure(output: str, label: str, index: int = 0) -> float:
    """Returns the number at this index after the label. If several lines have the label, returns their median."""
    lines = [line.partition(label)[2] for line in output.splitlines() if label in line]
    if not lines:
        sys.exit(f"{output}readme.py: this output lacks '{label}'")
    return statistics.median(float(re.findall(r"\d+(?:\.\d+)?", line.replace(",", ""))[index]) for line in lines)


def pair(task: str, reference: str, output: str, label: str, ours: int, theirs: int) -> Row:
    return Row(task, figure(output, label, ours), reference, figure(output, label, theirs))


def images(results: Path, corpus: str) -> Iterator[Row]:
    output = run(results / "images.md", "compare.sh", "--corpus", corpus, "--tools", "restic,openssl,cp",
                 "--only", "first,second,again,restore,space")
    space, times = (output.partition(start)[2].partition("\n## ")[0] for start in ("All images:", "## Times"))
    yield Row(link("Space for four Debian images", "images.md"), figure(space, "| intarsia |"), "restic", figure(space, "| restic |"), "MB")
    yield Row(f"Store a {figure(output, 'First image:'):.0f} MB image", figure(times, "| intarsia |"), "restic", figure(times, "| restic |"))


def backups(results: Path, disk: str) -> Iterator[Row]:
    output = run(results / "server.md", "server-night.sh", disk)
    yield pair(link("Incremental backup, 2 million files", "backup.md"), "virtnbdbackup", output, "| server night |", 0, 1)


def reads(results: Path, disk: str) -> Iterator[Row]:
    cold, warm = (f"{state}: 10,000 scattered reads" for state in ("cold", "warm"))
    command = "guest-io.sh", disk, "qemu-nbd", "nbd"
    output = run(results / "reads.md", *command, RUNS="5")
    yield pair(link("A VM's scattered reads", "guest-io.md") + ", warm", "qemu-nbd", output, warm, 1, 0)
    yield pair("Scattered reads, cold", "qemu-nbd", output, cold, 1, 0)
    output = run(results / "scattered.md", "scattered.sh", disk, "raw", "zstd", "plain")
    yield Row("Scattered reads, beyond the read cache", figure(output, "| plain |"), "qemu-nbd", figure(output, "| raw |"))


def main(corpus: str, system_disk: str, server_disk: str, directory: str) -> None:
    build = subprocess.check_output([os.environ.get("INTARSIA_COMMAND") or HERE.parent / "intarsia", "--version"], text=True).strip()
    results = Path(directory, "-".join(re.findall(r"[\w.]+", build)))
    results.mkdir(parents=True, exist_ok=True)
    rows = [*images(results, corpus), *backups(results, server_disk), *reads(results, system_disk)]
    print("| Task | Intarsia | Compared with | Ratio |", "|---|--:|--:|--:|", *(row.markdown() for row in rows), sep="\n")
    machine = re.findall(r"Machine: .*", (results / "images.md").read_text())[0]
    print(f"\nBuild: {build}. {machine}")


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(*sys.argv[1:])
