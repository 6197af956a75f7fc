"""A Ceph cluster on loopback: a monitor, and three OSDs with BlueStore in files. Its pool keeps three replicas."""
import contextlib
import subprocess
import sys
import uuid
from pathlib import Path

from cluster import free_port, running

OSDS = 3


class Ceph:
    def __init__(self, directory: Path, stack: contextlib.ExitStack) -> None:
        directory.mkdir()
        self.configuration = directory / "ceph.conf"
        fsid, monitor = str(uuid.uuid4()), f"[v2:127.0.0.1:{free_port()}]"
        self.configuration.write_text(f"""[global]
fsid = {fsid}
mon host = {monitor}
public addr = 127.0.0.1
cluster addr = 127.0.0.1
ms bind ipv6 = false
keyring = {directory}/keyring
run dir = {directory}
crash dir = {directory}
log file = {directory}/$name.log
mon cluster log file = {directory}/cluster.log
mon data = {directory}/mon
mon data avail crit = 1
osd data = {directory}/osd$id
osd pool default size = {OSDS}
osd pool default pg autoscale mode = off
osd crush chooseleaf type = 0
bluestore block create = true
bluestore block size = {10 << 30}
# A virtual disk may claim to rotate, for which BlueStore would defer small writes.
bluestore debug enforce settings = ssd
""")
        keyring, map_file = str(directory / "keyring"), str(directory / "monmap")
        self.run("ceph-authtool", "-C", keyring, "-g", "-n", "mon.", "--cap", "mon", "allow *")
        for name in "client.admin", *(f"osd.{number}" for number in range(OSDS)):
            self.run("ceph-authtool", keyring, "-g", "-n", name, "--cap", "mon", "allow *", "--cap", "osd", "allow *")
        self.run("monmaptool", "--create", "--fsid", fsid, "--addv", "a", monitor, map_file)
        self.run("ceph-mon", "--mkfs", "-i", "a", "--monmap", map_file)
        self._start(stack, "ceph-mon", "a")
        for number in map(str, range(OSDS)):
            osd = str(uuid.uuid4())
            (directory / f"osd{number}").mkdir()
            self.run("ceph", "osd", "new", osd, number)
            self.run("ceph-osd", "-i", number, "--mkfs", "--osd-uuid", osd)
            self._start(stack, "ceph-osd", number)
        self.run("ceph", "osd", "pool", "create", "rbd", "32")

    def _start(self, stack: contextlib.ExitStack, daemon: str, name: str) -> None:
        stack.enter_context(running([daemon, "-f", "-i", name, "-c", str(self.configuration)], self.configuration.with_name(f"{name}.out")))

    def run(self, *words: str) -> None:
        done = subprocess.run(["env", f"CEPH_CONF={self.configuration}", *words], timeout=120, capture_output=True, text=True)
        if done.returncode:
            sys.exit(f"{' '.join(words)} failed: {done.stderr}")
