#!/bin/sh
# download.sh IMAGE.raw [ROUNDS]: downloading a published qcow2 file against `checkout --format qcow2 --no-sync`, the server's memory
# during twenty downloads at once, and the growth of the store by publishing. Needs curl.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
exec python3 - "${INTARSIA_COMMAND:-$home/intarsia}" "$@" <<'PYTHON'
import json, os, statistics, subprocess, sys, tempfile, time
intarsia, image, rounds = sys.argv[1], sys.argv[2], int(sys.argv[3]) if len(sys.argv) > 3 else 5

def timed(*words):
    start = time.monotonic()
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL)
    return time.monotonic() - start

def size(top):
    return sum(os.path.getsize(os.path.join(folder, name)) for folder, _, names in os.walk(top) for name in names)

def peak(pid):
    with open(f"/proc/{pid}/status") as status:
        return next(int(line.split()[1]) for line in status if line.startswith("VmHWM")) * 1024 / 1e6

with tempfile.TemporaryDirectory() as work:
    store, out = work + "/store", work + "/out.qcow2"
    command = [intarsia, "--store", store, "-q"]
    timed(*command, "init")
    timed(*command, "checkin", image, "web")
    before = size(store) - size(store + "/read-cache")
    publishing = timed(*command, "publish", "web")
    cached = size(store + "/read-cache")
    growth = size(store) - cached - before
    server = subprocess.Popen([*command[:-1], "serve", "--listen", "127.0.0.1:0", "--json"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    try:
        document = b""
        while not document.rstrip().endswith(b"}"):
            document += server.stdout.readline() or sys.exit("the server did not start")
        curl = ["curl", "-fsS", "--noproxy", "*", json.loads(document)["url"] + "/files/web/1/web-1.qcow2", "-o"]
        checkouts, downloads = [], []
        for _ in range(rounds):
            checkouts.append(timed(*command, "checkout", "web", out, "--format", "qcow2", "--no-sync"))
            os.remove(out)
            downloads.append(timed(*curl, out))
            length = os.path.getsize(out)
            os.remove(out)
        alone = peak(server.pid)
        start, clients = time.monotonic(), []
        for _ in range(20):  # staggered, so that they read different parts of the disk
            clients.append(subprocess.Popen([*curl, os.devnull]))
            time.sleep(0.2)
        assert all(client.wait() == 0 for client in clients)
        twenty, together = time.monotonic() - start, peak(server.pid)
    finally:
        server.terminate()
        server.wait()
checkout, download = statistics.median(checkouts), statistics.median(downloads)
print(f"""qcow2 file of {length / 1e6:.0f} MB, medians of {rounds} rounds

| | result |
|---|--:|
| `checkout --format qcow2 --no-sync` | {checkout:.2f} s |
| download | {download:.2f} s |
| ratio (target: at most 1.5) | {download / checkout:.2f} |
| first download after the server's start | {downloads[0]:.2f} s |
| twenty downloads at once | {twenty:.1f} s |
| server's peak memory with one download at a time | {alone:.0f} MB |
| server's peak memory with twenty | {together:.0f} MB |
| `publish` | {publishing:.1f} s |
| growth of the store ({before / 1e6:.0f} MB; target: below 0.1%) | {growth} B, {growth / before:.4%} |
| read cache after `publish`, not counted above | {cached / 1e6:.0f} MB |""")
PYTHON
