"""What is timed, and what it is compared with.

In every text, {n} is a number that is new in each repetition, {out} an empty directory, and {data} the copy of the prepared data.
"""
from typing import NamedTuple

DIRECT = "local", "cluster"
SERVED = "socket", "HTTP", "SSH"
EVERYWHERE = DIRECT + SERVED
LOCAL = ("local",)


class Form(NamedTuple):
    """A form of the web UI. Its hidden fields are taken from the page that shows it."""
    action: str
    fields: str = ""
    page: str = ""


class Peer(NamedTuple):
    label: str
    script: str  # runs in the Git repository


class Row(NamedTuple):
    label: str  # starts with the command
    words: str
    peer: Peer | None = None
    api: str = ""
    web: str | Form = ""
    java: str = ""  # a line for LibraryCalls
    stores: tuple[str, ...] = EVERYWHERE
    before: str = ""  # a shell command that is not timed
    is_small_only: bool = False  # for a row that would take minutes in the large store


def git(words: str) -> Peer:
    return Peer("git " + words.split()[0], "git " + words)


WRITE = Peer("a synced write", "echo {n} | dd of={out}/record conv=fsync status=none")
READ_STORE = Peer("tar, sha256", "tar -cC {data}/store packs index records | openssl sha256")
COPY_DISK = Peer("a synced cp", "cp --sparse=always {data}/disk {out}/copy && sync {out}/copy")
HASH_DISK = Peer("sha256", "openssl sha256 {data}/disk")
BRANCHES = git("for-each-ref '--format=%(refname) %(committerdate) %(subject)'")
OBJECTS = git("rev-list --all --objects --disk-usage")
PACKAGES = git("show web:var/lib/dpkg/status")
ALL_PACKAGES = git("grep -A3 '^Package: openssl$' $(git for-each-ref '--format=%(refname)') -- var/lib/dpkg/status")
HISTORY = git("log --all --format=%h -- '*libssl*'")
WEB = "/images/web"

# The rows of a group run in turn, and leave the store fit for a repetition. Groups that change the store come last.
GROUPS: list[Row | tuple[Row, ...]] = [
    Row("help", "help checkin", stores=LOCAL),
    Row("completion", "completion bash", stores=LOCAL),
    Row("upstreams", "upstreams", stores=LOCAL),
    Row("where", "where"),
    Row("init", "--store {out}/store init", git("init -q --bare {out}/git"), java="init {out}/store", stores=LOCAL),
    Row("key list", "--store {data}/encrypted --key-file {data}/key key list", stores=LOCAL),
    Row("config", "config", api="GET config", java="config"),
    Row("list", "list", BRANCHES, "GET images", "/images", "list"),
    Row("list --removed", "list --removed", BRANCHES, "GET removed", "/removed", "removed"),
    Row("versions", "versions vm0", git("log vm0"), "GET images/vm0", "/images/vm0", "versions vm0"),
    Row("show", "show web", git("show --stat web"), "GET images/web/2", WEB + "/2", "show web"),
    Row("log", "log", git("log --all"), "GET log", "/activity", "log"),
    Row("provenance", "provenance web", git("log --all --format=%h%p"), "GET images/web/2/provenance", "/provenance/web/2", "provenance web"),
    Row("outdated", "outdated", BRANCHES, "GET outdated", "/outdated", "outdated"),
    Row("backups", "backups --max-age 10000d", BRANCHES, "GET backups?max-age=10000d", "/backups"),
    Row("live", "live", api="GET live", web="/live"),
    Row("nodes", "nodes", stores=("cluster",)),
    Row("user", "user", api="GET users", web="/users"),
    Row("token", "token", api="GET tokens", web="/account"),
    Row("notify", "notify", web="/notifications", stores=DIRECT),
    Row("refresh --all", "refresh --all", BRANCHES),
    Row("ls", "ls web:/usr/lib/d7", git("ls-tree -l web:usr/lib/d7"), "GET images/web/2/files/usr/lib/d7", WEB + "/2/files/usr/lib/d7",
        "ls web:/usr/lib/d7"),
    Row("cat", "cat web:/etc/hostname", git("show web:etc/hostname"), "GET images/web/2/content/etc/hostname", WEB + "/2/raw/etc/hostname",
        "cat web:/etc/hostname"),
    Row("extract", "extract web:/usr {out}", Peer("git archive, tar", "git archive web usr | tar -xC {out}"), "GET images/web/2/tar/usr",
        java="extract web:/usr {out}"),
    Row("compare", "compare base@1 web", git("diff --stat base web"), "GET images/base/1/changes/web/2", "/compare/base/1/web/2",
        "compare base@1 web"),
    Row("packages", "packages web", PACKAGES, "GET images/web/2/packages", WEB + "/2/packages", "packages web"),
    Row("sbom", "sbom web", PACKAGES, "GET images/web/2/sbom"),
    Row("scan", "scan web --advisories {data}/advisories", Peer("cat", "cat {data}/advisories/*"), web="/findings/web"),
    Row("search", "search libssl*", HISTORY, "GET files?glob=libssl*", "/search?q=libssl*", "search libssl*"),
    Row("search --package", "search --package openssl<9", ALL_PACKAGES, "GET packages/search?package=openssl%3C9", "/search?q=openssl%3C9",
        "search-package openssl<9"),
    Row("digest", "digest web", HASH_DISK, "GET images/web/2/digest", java="digest web"),
    Row("checkout", "checkout web {out}/disk", COPY_DISK, "GET images/web/2/disks/0", java="checkout web {out}/disk"),
    Row("deploy", "deploy web {out}/disk", COPY_DISK, java="deploy web {out}/disk"),
    Row("nbd", "nbd web --run 'qemu-img convert -f raw \"$uri\" {out}/disk'", Peer("qemu-img", "qemu-img convert -f raw {data}/disk {out}/disk"),
        stores=DIRECT),
    (Row("mount", "mount web {data}/mounted --background", stores=DIRECT), Row("umount", "umount {data}/mounted", stores=DIRECT)),
    Row("push", "push web {out}/store", git("push -q {out}/git web"), before="cp -a {data}/empty {out}/store && git init -q --bare {out}/git"),
    Row("push --all, unchanged", "push --all {data}/replica", git("push -q --all {data}/replica.git"), stores=LOCAL + SERVED),
    Row("mirror, unchanged", "mirror {data}/mirror", Peer("rclone sync", "rclone sync -n --size-only {data}/store/packs {data}/mirror/packs"),
        stores=LOCAL),
    Row("stats", "stats", OBJECTS, "GET stats", "/store", "stats"),
    Row("similarity", "similarity web", OBJECTS, "GET images/web/2/similarity", java="similarity web"),
    Row("inventory --parts-only", "inventory {out}/tables --parts-only", git("log --all --raw"), is_small_only=True),
    Row("cache fill", "cache fill {out}/cache --size 1MiB", OBJECTS, java="cache {out}/cache"),
    Row("gc --dry-run", "gc --dry-run", OBJECTS, "POST gc?dry-run=true", java="gc"),
    Row("optimize --dry-run", "optimize --dry-run", OBJECTS, "POST optimize?dry-run=true", java="optimize"),
    Row("expire --dry-run", "expire --keep-last 2 --dry-run", BRANCHES),
    Row("verify NAME", "verify web", HASH_DISK),
    Row("verify", "verify", READ_STORE, "POST verify", Form("/store/verify", page="/store"), "verify"),
    Row("heal", "heal", READ_STORE, java="heal", stores=DIRECT),
    Row("repair", "repair", READ_STORE, java="repair", stores=DIRECT),
    (Row("login", "login {url}", WRITE, stores=LOCAL), Row("logout", "logout {url}", WRITE, stores=LOCAL)),
    Row("describe", "describe web text{n}", WRITE, "PUT images/web/description?text=text{n}", Form(WEB + "/describe", "description=text{n}"),
        "describe web text{n}"),
    Row("label", "label web key=value{n}", WRITE, "PUT images/web/labels?label=key=value{n}", java="label web value{n}"),
    Row("access", "access web --grant @group{n}:read --force", WRITE, "PUT images/web/access?grant=@group{n}:read&force=true",
        java="access web @group{n}"),
    (Row("lock", "lock web", WRITE, "PUT images/web/lock", Form(WEB + "/lock"), "lock web"),
     Row("unlock", "unlock web", WRITE, "DELETE images/web/lock", Form(WEB + "/unlock"), "unlock web")),
    (Row("protect", "protect web@1", WRITE, "PUT images/web/1/protection", Form(WEB + "/1/protect")),
     Row("unprotect", "unprotect web@1", WRITE, "DELETE images/web/1/protection", Form(WEB + "/1/unprotect"))),
    (Row("default", "default web@1", WRITE, "PUT images/web/default/1", Form(WEB + "/1/default", page=WEB + "/1/default"), "default web 1"),
     Row("default", "default web@2", WRITE, "PUT images/web/default/2", Form(WEB + "/2/default", page=WEB + "/2/default"), "default web 2")),
    (Row("rename", "rename web www", WRITE, "PUT images/web/name/www", Form(WEB + "/rename", "name=www"), "rename web www"),
     Row("rename", "rename www web", WRITE, "PUT images/www/name/web", Form("/images/www/rename", "name=web"), "rename www web")),
    (Row("remove", "remove web@1", WRITE, "DELETE images/web/1", Form(WEB + "/1/remove", page=WEB + "/1/remove"), "remove web@1"),
     Row("undelete", "undelete web@1", HASH_DISK, web=Form(WEB + "/1/undelete", page="/removed"))),
    (Row("publish", "publish web@2", HASH_DISK, web=Form(WEB + "/2/publish", "days=public", WEB + "/2/publish")),
     Row("unpublish", "unpublish web@2", WRITE)),
    (Row("clone", "clone web vm", WRITE, "POST live/vm?image=web", Form("/clone", "from=web&name=vm")),
     Row("resize", "resize vm 1GiB", WRITE),
     Row("commit", "commit vm new{n}", WRITE, "POST live/vm/commit?image=new{n}", Form("/live/vm/commit", "image=new{n}", "/live/vm")),
     Row("discard", "discard vm", WRITE, "DELETE live/vm", Form("/live/vm/discard", page="/live/vm/discard"))),
    Row("checkin", "checkin {data}/disk new{n} --derived-from base@1", HASH_DISK, java="checkin {data}/disk new{n}"),
    Row("pull", "pull image1 {data}/replica --as new{n}", git("fetch -q {data}/replica.git image1:new{n}")),
    Row("reindex", "reindex image1", HASH_DISK, "POST images/image1/1/reindex", java="reindex image1"),
    Row("rebuild catalog", "rebuild catalog", Peer("tar", "tar -cC {data}/store records | cat"), java="rebuild-catalog", stores=DIRECT),
    Row("rebuild index", "rebuild index", READ_STORE, java="rebuild-index", stores=DIRECT),
]

GUEST = "waits for a guest, or talks to one through ssh"
NOT_TIMED = {
    **dict.fromkeys(("run", "start", "stop", "shell", "exec", "copy", "test-boot"), GUEST),
    **dict.fromkeys(("serve", "serve-ssh"), "their requests make up the columns"),
    "backup": "measured by `server-night.sh`",
    "restore": "a check-out or a clone, followed by libvirt's work",
    "nightly": "measured by `history.sh`",
    **dict.fromkeys(("patch", "rebase"), "need a real system; `patch.py` measures both together"),
    "edit": "measured by `backends.py` and `remote-edit.py`",
    "put": "a search and an edit",
    "node": "measured by `boots.sh` and `flushes.py`",
    "takeover": "measured by `hand-over.py`",
    "picture": "measured by `PictureFigures`",
    **dict.fromkeys(("doctor", "demo"), "run other commands, to test or show them"),
}


def groups() -> list[tuple[Row, ...]]:
    return [(each,) if isinstance(each, Row) else each for each in GROUPS]
