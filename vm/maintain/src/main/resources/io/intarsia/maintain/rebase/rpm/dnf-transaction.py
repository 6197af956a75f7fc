"""Runs one transaction for rpm.sh, whose settings are in the environment.

Uses dnf's API, because the dnf command exits with status 0 after a failed %post scriptlet.
Must work with Python 3.6, which RHEL 8 has.

usage: dnf-transaction.py install|removable|remove LIST
"""
import os
import subprocess
import sys

import dnf
import dnf.callback
import dnf.exceptions
import rpm

REPOSITORY = 'intarsia-base'
NETWORK_PLUGINS = ['subscription-manager', 'product-id', 'upload-profile', 'amazon-id']
ONLINE = os.environ['network'] == 'online'
UNPACKING = (dnf.callback.PKG_INSTALL, dnf.callback.PKG_UPGRADE, dnf.callback.PKG_DOWNGRADE,
             dnf.callback.PKG_REINSTALL)


class Monitor(dnf.callback.TransactionProgress):
    """Collects errors, and replaces a package's placeholders before the next scriptlet runs."""

    def __init__(self):
        super().__init__()
        self.errors = []
        self.unpacked = None

    def error(self, message):
        self.errors.append(message)

    def progress(self, package, action, *counts):
        file = package.location if getattr(package, 'reponame', None) == REPOSITORY else None
        is_unpacking = action in UNPACKING
        if not is_unpacking or file != self.unpacked:
            self.restore()
        if is_unpacking:
            self.unpacked = file

    def restore(self):
        file, self.unpacked = self.unpacked, None
        if file and os.path.exists('/run/packages/%s.placeholders' % file):
            if subprocess.call(['/bin/sh', '/run/packages/restore.sh', file]) != 0:
                self.error("cannot restore the base image's files")


def configure(base):
    conf = base.conf
    conf.read()
    conf.substitutions.update_from_etc('/')
    if not conf.releasever:  # no package provides system-release
        conf.releasever = 'unknown'
    conf.cachedir = '/run/cache/dnf'
    conf.assumeyes = True
    conf.install_weak_deps = False
    conf.clean_requirements_on_remove = False
    conf.installonly_limit = 0  # it would remove the image's own kernels
    conf.protect_running_kernel = False  # it is the host's
    # Rebuilt packages have a new payload, and placeholders for files that the base has changed.
    rpm.addMacro('_pkgverify_level', 'none')
    rpm.addMacro('_pkgverify_flags', str(rpm.RPMVSF_NOPAYLOAD))
    rpm.addMacro('_netsharedpath', os.environ['skipped_paths'])
    rpm.addMacro('__transaction_unshare', '%{nil}')  # the chroot may not create namespaces
    flags = ['nocrypto']
    flags += ['nodocs'] if os.environ['docs'] == 'nodocs' else []
    flags += ['justdb', 'noscripts', 'notriggers'] if os.environ['task'] == 'plan' else []
    conf.tsflags = list(conf.tsflags) + flags


def load(base, is_installing):
    disabled = ['local']  # it would keep the rebuilt packages in the image
    disabled += [] if ONLINE and is_installing else NETWORK_PLUGINS
    base.init_plugins(disabled_glob=disabled)
    base.pre_configure_plugins()
    if is_installing:
        if ONLINE:
            base.read_all_repos()
        base.repos.add_new_repo(
            REPOSITORY, base.conf, baseurl=['file:///run/packages'], priority=1, gpgcheck=False,
            repo_gpgcheck=False, skip_if_unavailable=False, module_hotfixes=True)
    base.configure_plugins()
    base.fill_sack()


def find(query, lines):
    """The listed packages that are neither locked nor excluded, with their lines."""
    for line in lines:
        name, arch, version = line.split()
        for package in query.filter(name=name, arch=arch, evr=version):
            yield package, line


def request(base, package, strict):
    if base.sack.query().installed().filter(name=package.name, arch=package.arch, evr=package.evr):
        base._goal.install(package, optional=not strict)  # package_reinstall is always strict
    else:
        base.package_install(package, strict=strict)


def resolve_installation(base, lines):
    """Requests all packages. If that is impossible, as with a locked dependency, skips some."""
    packages = [each for each, _ in find(base.sack.query().filter(reponame=REPOSITORY), lines)]
    try:
        for each in packages:
            request(base, each, strict=True)
        base.resolve(allow_erasing=True)
    except dnf.exceptions.DepsolveError:
        base.reset(goal=True)
        for each in packages:
            request(base, each, strict=False)
        base.resolve()


def download(base):
    packages = list(base.transaction.install_set)
    base.download_packages(packages)
    for each in packages:
        if each.reponame != REPOSITORY:
            status, problem = base.package_signature_check(each)
            if status == 1:  # the repository's key has not been imported yet
                base.package_import_key(each)
            elif status != 0:
                sys.exit(problem)


def main(base, action, lines):
    configure(base)
    load(base, action == 'install')
    installed = base.sack.query().installed()
    if action == 'removable':
        for package, line in find(installed, lines):
            if package.name not in base.conf.protected_packages:
                print(line)
        return
    if action == 'install':
        resolve_installation(base, lines)
        download(base)
    else:
        for package, _ in find(installed, lines):
            base.package_remove(package)
        base.resolve()
    monitor = Monitor()
    base.do_transaction(monitor)
    monitor.restore()
    if monitor.errors:
        sys.exit('\n'.join(monitor.errors))


with dnf.Base() as dnf_base, open(sys.argv[2]) as listed:
    try:
        main(dnf_base, sys.argv[1], listed.read().splitlines())
    except dnf.exceptions.Error as error:
        sys.exit(str(error))
