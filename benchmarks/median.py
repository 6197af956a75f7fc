#!/usr/bin/env python3
"""median.py RUNS COMMAND...: runs a benchmark several times, and prints its output with each number replaced by its median.

RUNS is odd, so that each median is a measured value. The runs' outputs may differ only in their numbers, and are copied to standard error.
A ratio is the median of the runs' ratios, so it need not equal the ratio of the medians beside it.
"""
import re
import subprocess
import sys

NUMBER = re.compile(r"(-?\d+(?:,\d{3})*(?:\.\d+)?)")


def run(command: list[str]) -> str:
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    print(result.stdout, file=sys.stderr)
    if result.returncode != 0:
        sys.exit(f"median.py: {command[0]} exited with status {result.returncode}")
    return result.stdout


def median(numbers: tuple[str, ...]) -> str:
    return sorted(numbers, key=lambda number: float(number.replace(",", "")))[len(numbers) // 2]


def merge(outputs: list[str]) -> str:
    runs = [NUMBER.split(output) for output in outputs]  # text and numbers alternate
    if any(parts[::2] != runs[0][::2] for parts in runs):
        sys.exit("median.py: the outputs differ in more than their numbers")
    return "".join(median(values) if index % 2 else values[0] for index, values in enumerate(zip(*runs)))


if __name__ == "__main__":
    if len(sys.argv) < 3 or not re.fullmatch(r"\d*[13579]", sys.argv[1]):
        sys.exit(__doc__)
    print(merge([run(sys.argv[2:]) for _ in range(int(sys.argv[1]))]), end="")
