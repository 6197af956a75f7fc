"""Installs Debian, and serves the packages that images install later. Each package is downloaded once."""
import contextlib, functools, glob, http.server, os, re, shlex, shutil, threading

from bench import megabytes, require

PARTITION_OFFSET = 1 << 20
DISK_BYTES = 1536 << 20
FILLED_DISK_BYTES = 12 << 30
FILLED_DATA_BYTES = 8_900_000_000  # as in Mirage's measurements
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"
BASE_PACKAGES = "linux-image-cloud-amd64,initramfs-tools,zstd,systemd-sysv,openssh-server,ca-certificates,iproute2,xfsprogs"
MKFS = {"ext4": ["mkfs.ext4", "-q", "-E", "lazy_itable_init=0,lazy_journal_init=0"], "xfs": ["mkfs.xfs", "-q"]}

# Runs in an image. apt's lists and downloads stay in /run, a tmpfs, as if the image had been cleaned afterwards.
APT_SCRIPT = """set -e
mkdir -p /run/apt/lists/partial /run/apt/archives/partial
echo "deb [trusted=yes] {url} ./" >/run/apt/sources.list
cat >/run/apt/apt.conf <<END
Dir::Etc::SourceList "/run/apt/sources.list";
Dir::State::Lists "/run/apt/lists";
Dir::Cache "/run/apt";
APT::Install-Recommends "false";
Acquire::http::Proxy "DIRECT";
Dpkg::Options {{ "--force-confold"; }};
Dpkg::Use-Pty "false";
END
export APT_CONFIG=/run/apt/apt.conf DEBIAN_FRONTEND=noninteractive
unset http_proxy
{prologue}
apt-get -q update
apt-get -q -y {arguments}
"""
WITHOUT_SYNC = """/usr/lib/apt/apt-helper download-file {url}/libeatmydata1.deb /run/apt/eatmydata.deb
dpkg-deb --extract /run/apt/eatmydata.deb /run/eatmydata
export LD_PRELOAD="$(find /run/eatmydata -type f -name 'libeatmydata.so*')"
"""


def mirror(bench, archive):
    """The host's mirror of `debian` or `debian-security`."""
    found = re.search(rf"'(https?://\S+/{archive})/dists/", bench.run("apt-get", "--print-uris", "update"))
    return found.group(1) if found else "http://deb.debian.org/" + archive


def install(bench, suite, root):
    """Installs a release without its security updates."""
    bench.run("mmdebstrap", "--variant=minbase", "--include=" + BASE_PACKAGES, "--dpkgopt=force-unsafe-io",
              suite, root, f"deb [signed-by={KEYRING}] {mirror(bench, 'debian')} {suite} main")
    os.remove(root + "/etc/dpkg/dpkg.cfg.d/99mmdebstrap")
    # Rebuilding the initramfs would take longer than most installations.
    bench.run("sed", "-i", "s/^update_initramfs=.*/update_initramfs=no/", root + "/etc/initramfs-tools/update-initramfs.conf")


def write_disk(bench, root, file_system, disk, sources):
    """Copies an installation to a disk, and configures it as a Xen guest, whose host supplies the boot loader."""
    with open(disk, "wb") as file:
        file.truncate(FILLED_DISK_BYTES if sources else DISK_BYTES)
    bench.run("sfdisk", "-q", disk, input=f"start={PARTITION_OFFSET // 512}, type=83, bootable\n")
    with bench.loop_device(disk, PARTITION_OFFSET) as device:
        bench.run(*MKFS[file_system], device)
        with bench.mounted(device) as point:
            bench.run("cp", "-a", root + "/.", point)
            if sources:
                fill(bench, point, sources)
            with open(point + "/etc/fstab", "w") as file:
                file.write(f"/dev/xvda1 / {file_system} defaults 0 1\n")
            os.mkdir(point + "/boot/grub")
            with open(point + "/boot/grub/grub.cfg", "w") as file:
                file.write("menuentry Debian {\n  linux /vmlinuz root=/dev/xvda1 ro console=hvc0\n  initrd /initrd.img\n}\n")
    bench.run("fallocate", "--dig-holes", disk)


def fill(bench, point, sources):
    """Copies regular files from directories of this machine to /srv, until the file system holds as much as Mirage's image."""
    room, names = FILLED_DATA_BYTES - shutil.disk_usage(point).used, []
    for entry in bench.run("find", *sources, "-xdev", "-type", "f", "-links", "1", "-printf", "%s %p\\0").split("\0")[:-1]:
        size, name = entry.split(" ", 1)
        if int(size) <= room:
            room -= -(-int(size) // 4096) * 4096
            names.append(name)
    require(room < FILLED_DATA_BYTES / 100, f"the directories for --fill need {megabytes(room)} more")
    bench.run("xargs", "-0", "cp", "--parents", "--target-directory", point + "/srv", input="\0".join(names))


def download(bench, suite, root, packages):
    """Creates a repository with the security updates for an installation, and with the packages and their dependencies."""
    state, repository = bench.scratch("apt"), bench.path("packages", suite)
    for directory in (state, repository):
        shutil.rmtree(directory, ignore_errors=True)
    for directory in (state + "/lists/partial", state + "/archives/partial", state + "/empty", repository):
        os.makedirs(directory)
    with open(state + "/sources.list", "w") as file:
        file.write(f"deb [signed-by={KEYRING}] {mirror(bench, 'debian')} {suite} main\n")
        file.write(f"deb [signed-by={KEYRING}] {mirror(bench, 'debian-security')} {suite}-security main\n")
    settings = {
        "Dir::Etc::SourceList": state + "/sources.list",
        "Dir::Etc::SourceParts": state + "/empty",
        "Dir::Etc::Preferences": "/dev/null",
        "Dir::Etc::PreferencesParts": state + "/empty",
        "Dir::State": state,
        "Dir::State::status": root + "/var/lib/dpkg/status",
        "Dir::Cache": state,
        "Dir::Cache::pkgcache": "pkgcache.bin",
        "Acquire::Languages": "none",
        "APT::Install-Recommends": "false",
    }
    options = [f"-o{key}={value}" for key, value in settings.items()]
    bench.run("apt-get", *options, "--error-on=any", "update")
    bench.run("apt-get", *options, "-y", "--download-only", "upgrade")
    bench.run("apt-get", *options, "-y", "--download-only", "install", "libeatmydata1", *packages)
    names = []
    for archive in glob.glob(glob.escape(state) + "/archives/*.deb"):
        names.append(os.path.basename(archive).split("_")[0])
        os.rename(archive, f"{repository}/{names[-1]}.deb")
    with open(repository + "/Packages", "w") as index:
        for record in bench.run("apt-cache", *options, "show", "--no-all-versions", *names).strip().split("\n\n"):
            name = re.match(r"Package: (\S+)", record).group(1)
            index.write(re.sub(r"(?m)^Filename: .*", f"Filename: ./{name}.deb", record) + "\n\n")


class SilentHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextlib.contextmanager
def apt_commands(bench, sync):
    """Serves the repositories on loopback. Yields a function that returns the command for running apt-get in an image,
    and the options of `edit` that let it reach them.

    Without `sync`, dpkg's many calls of fsync do nothing, which is faster."""
    handler = functools.partial(SilentHandler, directory=bench.path("packages"))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()

        def command(suite, *arguments):
            url = f"http://127.0.0.1:{server.server_port}/{suite}"
            prologue = "" if sync else WITHOUT_SYNC.format(url=url)
            return ["sh", "-c", APT_SCRIPT.format(url=url, prologue=prologue, arguments=shlex.join(arguments))]

        try:
            yield command, ["--allow-address", f"127.0.0.1:{server.server_port}"]
        finally:
            server.shutdown()
