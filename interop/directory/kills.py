#!/usr/bin/env python3
"""kills.py DIR [--kills N] [--seed N] [--pause SECONDS] -- COMMAND...

COMMAND mounts a file system on DIR and stays in the foreground. It is killed again and again while files change.
After each new start, what was synced must be there. Of what changed since, each block of 4 KiB is as some write left it.
"""
import argparse
import os
import random
import signal
import subprocess
import sys
import threading
import time

from model import BLOCK, Difference, File

OPERATIONS = {"write": 20, "append": 4, "truncate": 4, "punch": 4, "copy": 6, "read": 4, "sync": 3}
SIZE = 3 << 20


class SyncedFile(File):
    """Remembers each state of each block since the last sync."""

    def __init__(self, path, draw):
        super().__init__(path, SIZE, draw)
        self.synced()

    def blocks(self, content):
        padded = bytes(content).ljust(SIZE, b"\0")
        return [padded[at : at + BLOCK] for at in range(0, SIZE, BLOCK)]

    def synced(self):
        self.sizes = {self.size()}
        self.states = [{block} for block in self.blocks(self.content)]

    def changed(self):
        self.sizes.add(self.size())
        for states, block in zip(self.states, self.blocks(self.content)):
            states.add(block)

    def copy_range(self, source, start, offset, length):
        """The kernel copies in writes that end at the source's page boundaries, which may be inside this file's blocks."""
        old, size = self.blocks(self.content), self.size()
        ends = range(offset + BLOCK - start % BLOCK, offset + length, BLOCK)
        self.sizes.update(end for end in ends if end > size)
        try:
            super().copy_range(source, start, offset, length)
        except OSError:
            new = self.blocks(self.content)
            for number, split in (divmod(end, BLOCK) for end in ends):
                self.states[number].add(new[number][:split] + old[number][split:])
            raise

    def sync(self):
        super().sync()
        self.synced()

    def recover(self):
        """Opens the file after a kill, and takes its content as the new state if that is allowed."""
        self.file = os.open(self.path, os.O_RDWR)
        size = os.fstat(self.file).st_size
        part_of_a_write = size % BLOCK == 0 and min(self.sizes) < size < max(self.sizes)
        if size not in self.sizes and not part_of_a_write:
            raise Difference(f"{self.path} has {size} bytes; allowed: {sorted(self.sizes)}")
        found = self.pread(0, size)
        for number in range((size + BLOCK - 1) // BLOCK):
            block = found[number * BLOCK : (number + 1) * BLOCK]
            if all(block != state[: len(block)] for state in self.states[number]):
                was = "synced" if len(self.states[number]) == 1 else f"one of {len(self.states[number])} states"
                raise Difference(f"{self.path}: block {number} is not what it was ({was}); it begins with {block[:16].hex()}")
        self.content = bytearray(found)
        self.sync()


class Generation:
    """A file that is replaced as a whole: a new one is written, synced and renamed. It is never older than the last synced one."""

    def __init__(self, directory):
        self.directory, self.path = directory, os.path.join(directory, "generation")
        self.last = self.synced = 0
        self.replace()

    def replace(self):
        self.last += 1
        with open(self.path + ".new", "w") as file:
            file.write(str(self.last))
            file.flush()
            os.fsync(file.fileno())
        os.rename(self.path + ".new", self.path)
        directory = os.open(self.directory, os.O_RDONLY)
        try:
            os.fsync(directory)
        finally:
            os.close(directory)
        self.synced = self.last

    def recover(self):
        with open(self.path) as file:
            found = file.read()
        if not found.isdigit() or not self.synced <= int(found) <= self.last:
            raise Difference(f"{self.path} is '{found}', not between {self.synced} and {self.last}")
        self.replace()


class Mount:
    def __init__(self, directory, command):
        self.directory, self.command = directory, command

    def start(self):
        self.process = subprocess.Popen(self.command, stdout=subprocess.DEVNULL, start_new_session=True)
        end = time.monotonic() + 120
        while not os.path.ismount(self.directory):
            if self.process.poll() is not None or time.monotonic() > end:
                raise Difference(f"nothing is mounted on {self.directory}; the command's exit status is {self.process.poll()}")
            time.sleep(0.02)

    def kill(self):
        os.killpg(self.process.pid, signal.SIGKILL)

    def clear(self):
        self.process.wait()
        subprocess.run(["umount", "-l", self.directory], check=False, stderr=subprocess.DEVNULL)


def work(files, generation, draw):
    """Changes files until the file system is gone."""
    steps = 0
    while True:
        steps += 1
        if draw.random() < 0.03:
            generation.replace()
        file, other = draw.choice(files), draw.choice(files)
        name = draw.choices(list(OPERATIONS), OPERATIONS.values())[0]
        before = bytes(file.content)
        try:
            getattr(file, name)(*([other] if name == "copy" else []))
        except NotImplementedError:
            file.content[:] = before
        except OSError:
            file.changed()
            return steps
        if name != "sync":
            file.changed()


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("directory")
    parser.add_argument("--kills", type=int, default=100)
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    parser.add_argument("--pause", type=float, default=2, help="longest time between a start and a kill")
    parser.add_argument("command", nargs="+")
    args = parser.parse_args()
    print(f"seed {args.seed}", flush=True)
    draw = random.Random(args.seed)
    mount = Mount(os.path.realpath(args.directory), args.command)
    steps = kill = 0
    mount.start()
    try:
        files = [SyncedFile(os.path.join(mount.directory, f"file-{number}"), draw) for number in range(3)]
        generation = Generation(mount.directory)
        for kill in range(1, args.kills + 1):
            timer = threading.Timer(draw.uniform(0, args.pause), mount.kill)
            timer.start()
            try:
                steps += work(files, generation, draw)
            except OSError:
                pass
            timer.join()
            for file in files:
                try:
                    os.close(file.file)
                except OSError:
                    pass
            mount.clear()
            mount.start()
            for file in [*files, generation]:
                file.recover()
    except (Difference, OSError) as fault:
        print(f"after kill {kill}: {fault!r}; --seed {args.seed} makes the same changes")
        return 1
    finally:
        mount.kill()
        mount.clear()
    print(f"{args.kills} kills, {steps} steps")
    return 0


if __name__ == "__main__":
    sys.exit(main())
