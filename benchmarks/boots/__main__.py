"""boots IMAGE.raw [--reads FILE] [--nodes 8] [--port 54410]: see ../README.md"""
import argparse, json, os, sys, tempfile
from contextlib import ExitStack, closing

from bucket import Bucket
from database import Database
from guest import Guest
from node import Node, Store

GUEST_SECONDS = 8
MIB = 1 << 20


def recorded(image, directory, kernel):
    """What a VM reads that boots from the file."""
    with closing(Guest(image, directory, kernel)) as guest:
        seconds = guest.wait_for_login()
        reads = guest.reads()
    print(f"The VM read {len(reads)} times in {seconds:.0f} s.", file=sys.stderr)
    return reads


def seconds(replay):
    """Those that it took, and those of them in which it waited."""
    out, _ = replay.communicate()
    if replay.returncode:
        sys.exit("a replay failed")
    return [float(number) for number in out.split()]


class Run:
    def __init__(self, options, directory, bucket, database):
        self.options, self.directory = options, directory
        self.bucket, self.database = bucket, database
        self.store = Store(options.command, bucket, database, directory)
        self.writer = self.store.host("writer")
        self.store.run(self.writer, "init")
        done = json.loads(self.store.run(self.writer, "--json", "checkin", options.image, "image"))
        self.stored = done["storedBytes"]
        self.kernel = self.store.kernel(self.writer, "image") if options.kernel else ()
        self.reads = options.reads or os.path.join(directory, "reads.json")
        if not os.path.exists(self.reads):
            reads = recorded(options.image, directory, self.kernel)
            with open(self.reads, "w") as file:
                json.dump(reads, file)
        with open(self.reads) as file:
            reads = json.load(file)
        self.speed = sum(pause for _, pause, _, _ in reads) / GUEST_SECONDS
        print(f"The image takes {self.stored / MIB:.0f} MiB in the store.\n", flush=True)

    def node(self, number):
        return Node(self.store, f"node{number}")

    def alone(self, what, number):
        """One node with an empty cache; the guest works as fast as a real one."""
        with closing(self.node(number)) as node:
            before = self.bucket.sent()
            took, waited = seconds(node.replay("image", self.reads, self.speed))
            sent = self.bucket.sent() - before
        print(f"| {what} | {took:.1f} | {waited:.1f} | {sent / MIB:.1f} | {100 * sent / self.stored:.0f} % |", flush=True)
        return sent

    def together(self, once):
        """One VM in emulation, and as many replays as there are other nodes."""
        with ExitStack() as running:
            nodes = [running.enter_context(closing(self.node(10 + i))) for i in range(self.options.nodes)]
            late = running.enter_context(closing(self.node(9)))
            before = self.bucket.sent()
            guest = running.enter_context(closing(Guest(nodes[0].disk("image"), nodes[0].directory, self.kernel)))
            replays = [node.replay("image", self.reads, 1) for node in nodes[1:]]
            login = guest.wait_for_login()
            others = [seconds(replay)[0] for replay in replays]
            sent = self.bucket.sent() - before
            print(f"\n{len(nodes)} nodes at once: the bucket sent {sent / MIB:.1f} MiB, {sent / once:.2f} times what one start takes.")
            print(f"The VM had its login prompt after {login:.0f} s, the replays ended after {min(others):.0f} to {max(others):.0f} s.", flush=True)
            guest.log_in()
            self.bucket.close()
            self.database.close()
            took, _ = seconds(late.replay("image", self.reads, self.speed))
            print(f"Without bucket and database, a node that never had the image starts it in {took:.1f} s.", flush=True)
            print(f"The VM goes on: it refuses a wrong password in {guest.log_in():.1f} s.\n", flush=True)
            guest.close()
            print("| node | from its cache | from other nodes | from the bucket |\n|---|--:|--:|--:|")
            for node in [*nodes, late]:
                print(f"| {node.name} | " + " | ".join(node.close()) + " |", flush=True)


def main():
    parser = argparse.ArgumentParser(prog="boots.sh")
    parser.add_argument("command", help=argparse.SUPPRESS)
    parser.add_argument("image", help="a raw disk that boots by BIOS and asks for a login at its first serial port")
    parser.add_argument("--reads", help="what a VM read, from a run before; written if it does not exist")
    parser.add_argument("--kernel", action="store_true", help="the host gives the VM its kernel, as many do, so that it is not read from the disk")
    parser.add_argument("--nodes", type=int, default=8)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="intarsia-boots.") as directory, \
            closing(Bucket()) as bucket, closing(Database()) as database:
        run = Run(options, directory, bucket, database)
        print("| one node, its cache empty | seconds | of them waiting for the disk | from the bucket, MiB | of the image |\n|---|--:|--:|--:|--:|")
        run.alone("first start", 0)
        run.alone("with the trace of the first", 1)
        run.store.run(run.writer, "optimize")
        once = run.alone("after `optimize`", 2)
        if options.nodes:
            run.together(once)


main()
