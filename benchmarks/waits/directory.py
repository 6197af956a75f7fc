"""Both disks copied into the live directory and read back, beside ext4 and btrfs: by ../live-directory.sh, which needs root."""
import os, statistics, subprocess

import tools


def rows(bench):
    script = os.path.join(tools.HOME, "benchmarks", "live-directory.sh")
    env = dict(os.environ, DIRECTORY=bench.work, LC_ALL="C.UTF-8")
    seconds, ratios = {}, {}
    for _ in bench.rounds:
        table = subprocess.run([script, bench.first, bench.second], env=env, check=True, stdout=subprocess.PIPE, text=True).stdout
        for line in table.splitlines()[2:]:
            system, what, value, ratio = (cell.strip() for cell in line.strip("|").split("|"))
            seconds.setdefault((system, what), []).append(float(value))
            ratios.setdefault((system, what), []).append(float(ratio))

    def row(what):
        reference = f"ext4: {statistics.median(seconds['ext4', what]):.1f} s"
        if ("btrfs", what) in ratios:
            reference += f"; btrfs with zstd takes {statistics.median(ratios['btrfs', what]):.1f} of that"
        return reference, f"{statistics.median(ratios['live', what]):.1f}"

    return {"directory-write": row("writing, s"), "directory-read": row("reading, s")}
