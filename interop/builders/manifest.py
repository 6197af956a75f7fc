#!/usr/bin/env python3
"""Prints a system's files in a form that is the same for independent builds.

    manifest.py ROOT [ROLE=IDENTIFIER...]

Each line starts with a path and a tab. Owners appear by name, and each of the disk's own identifiers as its role, so an
identifier of another disk remains a difference. Configuration files and databases appear line by line.
"""
import hashlib
import os
import re
import stat
import sys
from pathlib import Path

root = Path(sys.argv[1])
identifiers = [argument.encode().split(b"=", 1) for argument in sys.argv[2:]]


def names_by_id(database):
    records = (line.split(":") for line in (root / "etc" / database).read_text().splitlines())
    return {int(fields[2]): fields[0] for fields in records}


users, groups = names_by_id("passwd"), names_by_id("group")


def account(path, line):
    fields = line.split(":")
    if path == "/etc/passwd":
        fields[3] = groups[int(fields[3])]
    if path != "/etc/gshadow":
        del fields[2]  # the ID, or the day on which the password was set
    return ":".join(fields)


def fields_by_record(text):
    for record in text.strip().split("\n\n"):
        lines = record.splitlines()
        yield from (f"{lines[0]} {line}" for line in lines)


def boot_entry(text):
    for key, value in re.findall(r"^(version|options|linux) +(.*)", text, re.MULTILINE):
        if key == "linux":
            value = hashlib.sha256(Path(f"{root}/boot/{value}").read_bytes()).hexdigest()
        yield f"{key} {value}"


def content(path, data):
    for role, identifier in identifiers:
        data = data.replace(identifier, b"<" + role + b">")
    if path in ("/etc/passwd", "/etc/group", "/etc/shadow", "/etc/gshadow"):
        return [account(path, line) for line in data.decode().splitlines()]
    if re.fullmatch(r"/var/(lib/dpkg/status|lib/apt/extended_states|cache/debconf/.*\.dat)", path):
        return fields_by_record(data.decode(errors="backslashreplace"))
    if path.startswith("/boot/loader/entries/"):
        return boot_entry(data.decode())
    if re.fullmatch(r"/var/lib/dpkg/info/.*\.list", path):
        return data.decode().splitlines()
    if path.endswith(".pyc"):
        data = data[:8] + data[12:]  # without the modification time of the source
    if re.match("/(etc/|boot/grub/|usr/lib/os-release)", path) and data.isascii() and b"\0" not in data:
        return [f"{number:04} {line}" for number, line in enumerate(data.decode().splitlines(), 1)]
    return [hashlib.sha256(data).hexdigest()]


def describe(path, file):
    status = file.lstat()
    yield f"{stat.filemode(status.st_mode)} {users.get(status.st_uid, status.st_uid)}:{groups.get(status.st_gid, status.st_gid)}"
    if stat.S_ISLNK(status.st_mode):
        yield "-> " + os.readlink(file)
    elif stat.S_ISREG(status.st_mode):
        yield from (f"{name}={os.getxattr(file, name).hex()}" for name in os.listxattr(file))
        yield from content(path, file.read_bytes())


for directory, directories, files in os.walk(root):
    for name in directories + files:
        file = Path(directory, name)
        path = f"/{file.relative_to(root)}"
        if path == "/var/lib/apt/extended_states" and not file.read_text().strip():
            continue  # to apt, the same as no file
        for line in describe(path, file):
            print(path, line, sep="\t")
