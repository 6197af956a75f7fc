"""Creates many files, most of them empty. Every 100th contains its own path.

usage: fill.py ROOT FILES FILES-PER-DIRECTORY
"""

import os
import sys


def fill(root: str, files: int, per_directory: int) -> None:
    for first in range(0, files, per_directory):
        directory = f"/var/mail/user{first // per_directory}"
        os.makedirs(root + directory)
        os.chdir(root + directory)
        for n in range(first, min(files, first + per_directory)):
            name = f"{1_700_000_000 + n}.M{n * 7919 % 10**6}.mail"
            if n % 100 == 0:
                with open(name, "w", encoding="ascii") as file:
                    print(f"{directory}/{name}", file=file)
            else:
                os.mknod(name)


if __name__ == "__main__":
    fill(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))
