"""Runs one transaction for rpm.sh, whose settings are in the environment.

Uses the API of yum 3, because the yum command cannot skip file digests, and exits with status 0
after a failed %post scriptlet. Must work with Python 2.7.

usage: yum-transaction.py install|removable|remove LIST
"""
import os
import sys

import rpm
import yum
from rpmUtils.miscutils import stringToVersion
from yum.rpmtrans import NoOutputCallBack

REPOSITORY = 'intarsia-base'
NETWORK_PLUGINS = ['subscription-manager', 'product-id', 'search-disabled-repos', 'rhnplugin',
                   'amazon-id', 'fastestmirror', '*_upload', 'update-motd']
ONLINE = os.environ['network'] == 'online'
UNRESOLVED = 1


class Yum(yum.YumBase):
    def initActionTs(self):
        yum.YumBase.initActionTs(self)
        # Rebuilt packages have placeholders for files that the base has changed.
        self._ts.addTsFlag(rpm.RPMTRANS_FLAG_NOFILEDIGEST)


class Monitor(NoOutputCallBack):
    def __init__(self):
        NoOutputCallBack.__init__(self)
        self.errors = []

    def errorlog(self, message):
        self.errors.append(message)

    def scriptout(self, package, output):
        sys.stderr.write(output or '')


def configure(base, is_installing):
    disabled = ['local']  # it would keep the rebuilt packages in the image
    base.preconf.disabled_plugins = disabled + ([] if ONLINE and is_installing else NETWORK_PLUGINS)
    conf = base.conf
    conf.cachedir = '/run/yum-cache'
    conf.assumeyes = True
    conf.autosavets = False
    conf.clean_requirements_on_remove = False
    conf.installonly_limit = 0  # it would remove the image's own kernels
    conf.skip_broken = False
    flags = ['nodocs'] if os.environ['docs'] == 'nodocs' else []
    flags += ['justdb', 'noscripts', 'notriggers'] if os.environ['task'] == 'plan' else []
    conf.tsflags = list(conf.tsflags) + flags
    if not (ONLINE and is_installing):
        base.repos.disableRepo('*')
    if is_installing:
        repository = base.add_enable_repo(
            REPOSITORY, ['file:///run/packages'], gpgcheck=False, repo_gpgcheck=False,
            skip_if_unavailable=False, base_persistdir='/run/yum-state')
        repository.priority = 1  # for the priorities plugin


def find(sack, lines):
    """The listed packages that the sack has, with their lines."""
    for line in lines:
        name, arch, evr = line.split()
        epoch, version, release = stringToVersion(evr)
        for package in sack.searchNevra(name, epoch, version, release, arch):
            yield package, line


def resolve_installation(base, lines):
    """Requests all packages, and removes what conflicts. If that is impossible, skips some."""
    packages = [each for each, _ in find(base.pkgSack, lines) if each.repoid == REPOSITORY]
    removed = set()
    while True:
        status, problems = request(base, packages, removed)
        broken = {each for each, _, _ in base.po_with_problems if each.repoid == 'installed'}
        if status != UNRESOLVED:
            return status, problems
        if broken <= removed:
            base.conf.skip_broken = True
            return request(base, packages, [])
        removed |= broken


def install(base, package):
    present = base.rpmdb.searchNevra(name=package.name, arch=package.arch)
    if any(each.verEQ(package) for each in present):
        base.reinstall(package, repoid_install=REPOSITORY)
    elif any(each.verGT(package) for each in present) and not base.allowedMultipleInstalls(package):
        base.downgrade(package)
    else:
        base.install(package)


def request(base, installed, removed):
    del base.tsInfo
    for each in installed:
        install(base, each)
    for each in removed:
        base.remove(each)
    return base.buildTransaction()


def main(base, action, lines):
    configure(base, action == 'install')
    if action == 'removable':
        for package, line in find(base.rpmdb, lines):
            if package.name not in base.conf.protected_packages:
                print(line)
        return
    if action == 'install':
        status, problems = resolve_installation(base, lines)
    else:
        status, problems = request(base, [], [each for each, _ in find(base.rpmdb, lines)])
    if status == UNRESOLVED:
        sys.exit('\n'.join(problems))
    if len(base.tsInfo):
        monitor = Monitor()
        base.processTransaction(rpmDisplay=monitor)
        if monitor.errors:
            sys.exit('\n'.join(monitor.errors))


yum_base = Yum()
try:
    main(yum_base, sys.argv[1], open(sys.argv[2]).read().splitlines())
except yum.Errors.YumBaseError as error:
    sys.exit(str(error))
finally:
    yum_base.close()
    yum_base.closeRpmDB()
