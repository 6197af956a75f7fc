package io.intarsia.interop.modify;

import java.nio.file.Path;

/** Scripts that build minimal systems with a working package manager and no packages. */
final class PackageSystems {
  /** Copies dpkg, apt and what they need from this host into {@code system}. */
  static final String DPKG =
      ". '" + Path.of("src/test/resources/dpkg-system.sh").toAbsolutePath() + "'\n";

  /** Copies rpm, dnf and what they need from this host into {@code system}. */
  static final String RPM =
      """
      mkdir system; cd system
      mkdir -p usr/bin usr/sbin usr/lib usr/lib64 etc/rpm proc sys dev run tmp root var/tmp var/log
      for each in bin sbin lib lib64; do ln -s usr/$each $each; done
      python=$(readlink -f /usr/bin/python3)
      printf '%s\\n' 'config-3*' distutils ensurepip idlelib lib2to3 pydoc_data sitecustomize.py test >../unused
      tar -C / -c -X $PWD/../unused usr/lib/rpm usr/lib/${python##*/} $(
        for each in dnf gpg hawkey libcomps libdnf rpm; do echo usr/lib/python3/dist-packages/$each; done
      ) | tar -x
      programs=$(printf '/usr/bin/%s ' cat cp dnf env grep mkdir python3 rm rpm sed sh sha256sum sort tail uniq wc)
      libraries=$(ldd $programs $(find usr/lib -name '*.so') 2>/dev/null | grep -o '/[^ ]* ' | sort -u)
      cp -L --parents $programs $libraries .
      printf 'ID=example\\nID_LIKE=fedora\\nVERSION_ID=9\\n' >etc/os-release
      echo root:x:0:0::/root:/bin/sh >etc/passwd; echo root:x:0: >etc/group
      echo '%_dbpath /var/lib/rpm' >etc/rpm/macros
      """;

  private PackageSystems() {}
}
