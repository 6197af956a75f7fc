"""Builds the collection: a few bases, images derived from them with `edit`, and later versions with security updates."""
import json, os, random, shutil, sys, threading
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass

import debian, measure

SUITES = {"bookworm": "debian12", "trixie": "debian13"}
BASES = [(f"{release}-{file_system}", suite, file_system) for suite, release in SUITES.items() for file_system in debian.MKFS]
MIN_IMAGES = 2
SHARE_DERIVED_FROM_A_BASE = 0.6  # as in Mirage's collection
UPDATE_EVERY = 6
PATCH_PACKAGE = "jq"  # for patching.py

# Up to 100 images, no two images of one release install the same entry.
SOFTWARE = [
    "nginx", "apache2", "lighttpd", "haproxy", "squid", "caddy", "redis-server", "memcached", "postgresql", "mariadb-client",
    "etcd-server", "bind9", "unbound", "dnsmasq", "dovecot-imapd", "vsftpd", "samba", "nfs-kernel-server", "slapd", "openvpn",
    "strongswan", "fail2ban nftables", "rsyslog logrotate chrony", "prometheus", "snmpd", "mosquitto", "keepalived",
    "docker-registry", "php-fpm", "ruby", "gunicorn python3-flask", "python3-django", "python3-numpy", "nodejs", "erlang-base",
    "default-jre-headless", "gcc make libc6-dev", "cmake", "gdb", "git", "subversion", "vim tmux zsh", "nmap tcpdump",
    "imagemagick", "graphviz", "ghostscript", "restic", "rclone",
]


@dataclass
class Image:
    name: str
    suite: str
    file_system: str
    parent: str | None = None
    software: str = ""


def plan(count):
    """The images, parents first. The same count always gives the same plan."""
    chance = random.Random(1)
    software = {suite: chance.sample(SOFTWARE, len(SOFTWARE)) for suite in SUITES}
    images = [Image(*base) for base in BASES[:count // 2]]
    bases = list(images)
    while len(images) < count:
        base = bases[len(images) % len(bases)]
        children = [image for image in images if image.parent == base.name]
        parent = base if not children or chance.random() < SHARE_DERIVED_FROM_A_BASE else chance.choice(children)
        installed = sum(1 for image in images if image.parent and image.suite == base.suite)
        packages = software[base.suite][installed % len(SOFTWARE)]
        images.append(Image(f"{packages.split()[0]}-{len(images)}", base.suite, base.file_system, parent.name, packages))
    return images


class Collection:
    """The store and a journal of the steps that filled it, from which an interrupted build resumes."""

    def __init__(self, bench, count):
        self._bench, self._journal, self.store = bench, bench.path("journal.json"), bench.path("store")
        self.steps = {}  # by NAME@V: the JSON document of the check-in, with the stage and, if it was idle, the store's size
        self._lock, self._running = threading.Lock(), 0
        if os.path.exists(self._journal):
            with open(self._journal) as file:
                count, self.steps = json.load(file)
        self.images = plan(count)
        self.bases = [image for image in self.images if not image.parent]
        self.derived = self.images[len(self.bases):]

    def add(self, version, stage, words, **facts):
        if version in self.steps:
            return
        with self._lock:
            self._running += 1
            print(f"building {version}", file=sys.stderr)
        result = self._bench.json(self.store, *words)
        with self._lock:
            self._running -= 1
            size = None if self._running else measure.stored_bytes(self.store)
            self.steps[version] = result and dict(result, stage=stage, storeBytes=size, **facts)
            with open(self._journal + ".new", "w") as file:
                json.dump([len(self.images), self.steps], file)
            os.replace(self._journal + ".new", self._journal)

    def check_out(self, version):
        """Writes a version to the scratch directory, and returns the file."""
        disk = self._bench.scratch(version + ".raw")
        self._bench.run(*self._bench.intarsia(self.store, "checkout", version, disk))
        return disk

    def typical(self):
        """The image with the median amount of new data among those derived directly from the first base."""
        children = [image for image in self.derived if image.parent == self.bases[0].name]
        return sorted(children, key=lambda image: self.steps[image.name + "@1"]["newBytes"])[len(children) // 2]


def add_bases(bench, collection, suite, sources):
    bases = [base for base in collection.bases if base.suite == suite and base.name + "@1" not in collection.steps]
    if not bases:
        return
    print(f"installing Debian {suite}", file=sys.stderr)
    root, disk = bench.scratch("root"), bench.scratch("base.raw")
    debian.install(bench, suite, root)
    packages = {package for image in collection.derived if image.suite == suite for package in image.software.split()}
    debian.download(bench, suite, root, [PATCH_PACKAGE, *sorted(packages)])
    for base in bases:
        debian.write_disk(bench, root, base.file_system, disk, sources)
        collection.add(base.name + "@1", "bases", ["checkin", disk, base.name], sha256=measure.sha256(disk))
    shutil.rmtree(root)
    os.remove(disk)


def build(bench, count, sources):
    collection = Collection(bench, count)
    if not os.path.exists(collection.store):
        bench.run(*bench.intarsia(collection.store, "init"))
    for suite in SUITES:
        add_bases(bench, collection, suite, sources)
    with debian.apt_commands(bench, sync=False) as (apt, access):
        def derive(image):
            options = ["--as", image.name, "--message", "install " + image.software, "--chroot", *access]
            install = apt(image.suite, "install", *image.software.split())
            collection.add(image.name + "@1", "derived images", ["edit", image.parent + "@1", *options, "--", *install])

        def update(image):
            options = ["--message", "security updates", "--chroot", *access]
            collection.add(image.name + "@2", "later versions", ["edit", image.name, *options, "--", *apt(image.suite, "upgrade")])

        in_parallel(derive, collection.derived, lambda image: (image.suite, image.file_system))
        updated = collection.bases + random.Random(2).sample(collection.derived, len(collection.derived) // UPDATE_EVERY)
        in_parallel(update, updated, lambda image: image.suite)  # concurrent edits would both store a release's updates
    return collection


def in_parallel(step, images, group_of):
    """Works on all groups at once, and on the images of each group in order."""
    stopped = threading.Event()

    def work(group):
        for image in images:
            if group_of(image) == group and not stopped.is_set():
                step(image)

    groups = set(map(group_of, images))
    with ThreadPoolExecutor(len(groups)) as pool:
        try:
            for future in as_completed([pool.submit(work, group) for group in groups]):
                future.result()
        finally:
            stopped.set()
