package io.intarsia.cli.command.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Owners, publishers, containers and default kernels, in systems that dpkg and rpm installed. */
@Tag("slow")
class PackageOriginsTest {
  private static final String FUNCTIONS =
      """
      npm() { put $1/node_modules/$2/package.json '{"name":"'$2'","version":"'${3:-1}'"}'; }
      pip() { put $1/$2-1.dist-info/METADATA "Name: $2" 'Version: 1'; }
      deb() { # NAME MAINTAINER: installs the directory NAME in root
        put $1/DEBIAN/control "Package: $1" 'Version: 1-1' "Maintainer: M <$2>" 'Description: d' \\
          "Architecture: $(dpkg --print-architecture)" 'Multi-Arch: same'
        chmod 755 $1/DEBIAN; dpkg-deb -Znone -b $1; mkdir -p root/var/lib/dpkg/{info,updates}
        dpkg --root="$PWD/root" --log=/dev/null --force-not-root,bad-path -i $1.deb
      }
      """;

  @TempDir Path home;

  /** The script fills the directory {@code root}, or makes {@code vm.raw} itself. */
  private InstalledSoftware read(String script) throws IOException {
    DiskScript.run(home, FUNCTIONS + script + "[ -e vm.raw ] || { ext4 root; mv root.fs vm.raw; }");
    Path store = home.resolve(".intarsia");
    Libraries.create(store, 1 << 16).close();
    Run.good(home, "checkin", home.resolve("vm.raw").toString(), "vm");
    try (Library library = Libraries.open(store)) {
      InstalledSoftware software = library.software(ImageReference.parse("vm"));
      assertThat(software.notes()).isEmpty();
      assertThat(library.software(ImageReference.parse("vm"))).as("cached").isEqualTo(software);
      return software;
    }
  }

  private List<String> libraries(String script) throws IOException {
    return read(script).packages().stream()
        .filter(each -> each.manager().matches("node|python"))
        .map(each ->
            each.name() + (each.owner() == null ? "" : " " + each.owner() + " " + each.publisher()))
        .toList();
  }

  @Test
  void followsDpkgThroughMountsLinksAndDiversions() throws IOException {
    String script =
        """
        put root/etc/os-release ID=debian VERSION_ID=12; mkdir -p root/usr/lib; ln -s usr/lib root/lib
        m=/usr/share/node_modules
        for n in plain replaced diverted; do npm base/usr/share $n; done; npm base/lib merged
        pip base/usr/share intact; pip base/usr/share reinstalled
        npm root/srv target; mkdir base$m/link; ln -s /srv/node_modules/target/package.json base$m/link
        mkdir -p root$m/moved; put root/var/lib/dpkg/diversions $m/{diverted,moved}/package.json :
        deb base m@lists.debian.org
        npm root/usr/share replaced 2; npm root/usr/src/app application
        put root/usr/share/reinstalled-1.dist-info/INSTALLER pip
        npm root/share plain # the same bytes and path, in another file system
        npm shop/usr/share/shop bundled; deb shop m@example.com
        npm tool/usr/share private; for f in copyright changelog.gz; do put tool/usr/share/doc/tool/$f; done
        deb tool m@example.com
        for n in sums unlisted; do npm $n/usr/share $n; deb $n m@debian.org; done
        rm root/var/lib/dpkg/info/{sums*.list,unlisted*}
        for n in usr var; do mv root/$n .; mkdir root/$n; ext4 $n; e2label $n.fs $n; done
        put root/etc/fstab 'LABEL=usr /usr ext4' 'LABEL=var /var ext4'
        ext4 root; disk vm {root,usr,var}.fs,83
        """;
    assertThat(libraries(script))
        .containsExactlyInAnyOrder(
            "plain base DISTRIBUTION",
            "merged base DISTRIBUTION",
            "diverted base DISTRIBUTION",
            "intact base DISTRIBUTION",
            "sums sums DISTRIBUTION",
            "bundled shop THIRD_PARTY",
            "private tool UNKNOWN",
            "plain",
            "replaced",
            "reinstalled",
            "target",
            "application",
            "unlisted");
  }

  @Test
  void readsOwnersVendorsAndSourcesFromRpm() throws IOException {
    String script =
        """
        add() { # NAME TAG...
          put spec "Name: $1" 'Version: 1' 'Release: 2' 'Summary: s' 'License: MIT' 'BuildArch: noarch' \\
            'AutoReqProv: no' "${@:2}" %description '%package libs' 'Summary: s' '%description libs' \\
            %install "cp -r $PWD/$1/. %buildroot" '%files libs' '/usr/*/*'
          rpmbuild -D "_topdir $PWD/b" -D "_dbpath $PWD/b/db" -D '__os_install_post %nil' -bb spec
          rpm --dbpath "$PWD/root/var/lib/rpm" -i --justdb --nodeps b/RPMS/*/$1-*; cp -r $1/. root
        }
        put root/etc/os-release ID=rhel VERSION_ID=9.0
        npm base/usr/lib plain; npm base/usr/lib replaced
        pip base/usr/lib intact; put base/usr/lib/intact-1.dist-info/INSTALLER rpm
        add base 'Vendor: Red Hat, Inc.' 'Epoch: 3'
        npm shop/usr/share bundled; add shop 'Vendor: Example'; npm own/usr/src inhouse; add own
        npm root/usr/lib replaced 2
        """;
    assertThat(libraries(script))
        .containsExactlyInAnyOrder(
            "plain base-libs DISTRIBUTION",
            "intact base-libs DISTRIBUTION",
            "bundled shop-libs THIRD_PARTY",
            "inhouse own-libs THIRD_PARTY",
            "replaced");
    assertThat(new String(Run.good(home, "sbom", "vm").out(), UTF_8))
        .contains("base-libs@1-2?arch=noarch&distro=rhel-9.0&epoch=3&upstream=base-1-2.src.rpm");
  }

  @Test
  void readsOwnersFromApk() throws IOException {
    String script =
        """
        put root/etc/os-release ID=alpine; db=root/lib/apk/db/installed
        put $db P:base V:1-r0 'm:M <m@alpinelinux.org>'
        for n in plain replaced; do
          pip root/usr/lib $n; sum=$(sha1sum <root/usr/lib/$n-1.dist-info/METADATA)
          sum=$(printf "$(sed 's/../\\\\x&/g' <<<${sum::40})" | base64)
          printf '%s\\n' F:usr/lib/$n-1.dist-info R:METADATA Z:Q1$sum R:WHEEL Z:other >>$db
        done
        echo >>root/usr/lib/replaced-1.dist-info/METADATA; pip root/usr/lib added
        """;
    assertThat(libraries(script)).containsExactly("added", "plain base DISTRIBUTION", "replaced");
  }

  @Test
  void namesContainersAndSnapsButNotIdleEngines() throws IOException {
    String script =
        """
        system root 12; v=root/var/lib
        for n in a b; do system root/data/docker/overlay2/$n/diff 11; done; system root/srv/build 10
        put root/home/u/.local/share/containers/storage/overlay/a/diff/lib/apk/db/installed
        put $v/containerd/io.containerd.content.v1.content/blobs/sha256/a; put $v/lxc/web/config
        for n in core20_1 core20_2 lxd_x1; do put $v/snapd/snaps/$n.snap; done
        mkdir -p $v/docker/{containers,overlay2/l} $v/machines root/usr/lib/lxc/rootfs
        """;
    assertThat(read(script).containers())
        .containsExactlyInAnyOrder(
            "the Docker containers in /data/docker",
            "the container or chroot /srv/build",
            "the Podman or CRI-O containers in /home/u/.local/share/containers/storage",
            "the containers in /var/lib/containerd",
            "the LXC containers in /var/lib/lxc",
            "the snaps in /var/lib/snapd/snaps: core20, lxd");
  }

  @ParameterizedTest
  @CsvSource({
    "set default=0, 6.1.0-10-amd64",
    "set default=1, 6.1.0-1-amd64",
    "set default=2, ''",
    "mystery, ''"
  })
  void takesTheDefaultKernelFromTheBootMenu(String command, String expected) throws IOException {
    String script =
        """
        system root 12; put root/boot/grub/grub.cfg '%s'
        for k in /boot/vmlinuz{-6.1.0-10-amd64,-6.1.0-1-amd64,}; do
          put root$k; echo "menuentry $k { linux $k root=/dev/sda; }" >>root/boot/grub/grub.cfg
        done
        """;
    assertThat(String.join(" ", read(script.formatted(command)).defaultKernels()))
        .isEqualTo(expected);
  }
}
