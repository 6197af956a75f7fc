"""The files of a mail and database server, and a day's changes to them. Both are seeded.

usage: workload.py fill ROOT MESSAGES GIB
       workload.py day ROOT
       workload.py age ROOT DAY
"""

import os
import random
import sys
from pathlib import Path

MIB = 1 << 20
PAGE_BYTES = 8192
MESSAGES_PER_USER = 5000


class Text:
    """Excerpts of a text whose words have Zipf's distribution."""

    def __init__(self, rng: random.Random) -> None:
        words = [bytes(rng.choices(b"etaoinshrdlcumwfgyp", k=rng.randint(2, 10))) for _ in range(20_000)]
        weights = [1 / (rank + 1) for rank in range(len(words))]
        self.text = b" ".join(rng.choices(words, weights, k=12_000_000))
        self.rng = rng

    def excerpt(self, length: int) -> bytes:
        start = self.rng.randrange(len(self.text) - length)
        return self.text[start:start + length]


def fill(root: Path, messages: int, gib: int) -> None:
    rng = random.Random(1)
    text = Text(rng)
    for n in range(messages):
        if n % MESSAGES_PER_USER == 0:
            maildir = root / f"var/mail/user{n // MESSAGES_PER_USER}/cur"
            maildir.mkdir(parents=True)
        message = maildir / f"{1_700_000_000 + n}.M{rng.randrange(10**6)}P{n % 30_000}.mail:2,S"
        message.write_bytes(b"Message-ID: <%d@example.org>\n\n" % n + text.excerpt(rng.randint(300, 3000)))
    (root / "srv").mkdir()
    with open(root / "srv/table", "wb") as table, open(root / "srv/media", "wb") as media:
        for offset in range(0, gib * 512 * MIB, MIB):
            pages = range(offset // PAGE_BYTES, (offset + MIB) // PAGE_BYTES)
            table.write(b"".join(b"%016d" % page + text.excerpt(PAGE_BYTES - 16) for page in pages))
            media.write(rng.randbytes(MIB))


def day(root: Path) -> None:
    rng = random.Random(2)
    users = sorted(os.listdir(root / "var/mail"))
    pages = (root / "srv/table").stat().st_size // PAGE_BYTES
    with open(root / "srv/table", "r+b") as table:
        for user in rng.sample(users, min(100, len(users))):
            maildir = root / "var/mail" / user / "cur"
            latest = sorted(os.listdir(maildir))[-150:]
            for name in latest[:50]:
                (maildir / name).unlink()
            for name in latest[50:]:
                (maildir / name).rename(maildir / f"{name}R")
            for n in range(200):
                body = os.pread(table.fileno(), rng.randint(300, 3000), rng.randrange((pages - 1) * PAGE_BYTES))
                (maildir / f"new{n}").write_bytes(body)
        for page in rng.sample(range(pages), pages // 100):
            os.pwrite(table.fileno(), rng.randbytes(200), page * PAGE_BYTES + 100)
    (root / "srv/upload").write_bytes(rng.randbytes(200 * MIB))


def age(root: Path, number: int) -> None:
    """One of a series of days, whose changes are spread over the whole disk."""
    rng = random.Random(number)
    pages = (root / "srv/table").stat().st_size // PAGE_BYTES
    with open(root / "srv/table", "r+b") as table:
        for user in sorted(os.listdir(root / "var/mail")):
            maildir = root / "var/mail" / user / "cur"
            for name in rng.sample(sorted(os.listdir(maildir)), 25):
                (maildir / name).unlink()
            for n in range(50):
                body = os.pread(table.fileno(), rng.randint(300, 3000), rng.randrange((pages - 1) * PAGE_BYTES))
                (maildir / f"day{number}.{n}").write_bytes(b"%d" % number + body)
        for page in rng.sample(range(pages), pages // 100):
            os.pwrite(table.fileno(), rng.randbytes(200), page * PAGE_BYTES + rng.randrange(100, 7000))


if __name__ == "__main__":
    if sys.argv[1] == "fill":
        fill(Path(sys.argv[2]), int(sys.argv[3]), int(sys.argv[4]))
    elif sys.argv[1] == "age":
        age(Path(sys.argv[2]), int(sys.argv[3]))
    else:
        day(Path(sys.argv[2]))
