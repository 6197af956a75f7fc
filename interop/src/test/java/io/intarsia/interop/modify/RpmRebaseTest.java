package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code rebase} upgrades an RPM system with the guest's own dnf, and rpm checks the result. {@code
 * rpm-rebase.sh} has more cases and the other package managers.
 */
@Tag("root")
@Tag("slow")
class RpmRebaseTest {
  /** Makes the two versions of the base, and an image that is derived from the first. */
  private static final String PACKAGES =
      """
      # build NAME VERSION
      build() {
        cat >spec <<END
      Name: $1
      Version: $2
      Release: 1
      Summary: test
      License: none
      BuildArch: noarch
      AutoReqProv: no
      %description
      %install
      mkdir -p %{buildroot}/etc %{buildroot}/usr/share/$1-$2
      echo "default $2" >%{buildroot}/etc/$1.conf
      seq 100$2 >%{buildroot}/usr/share/$1-$2/data
      %post -p <lua>
      local log = io.open('/etc/$1.log', 'a'); log:write('post $2\\\\n'); log:close()
      %files
      /usr/share/$1-$2
      %config(noreplace) /etc/$1.conf
      END
        HOME=$PWD rpmbuild --quiet -bb -D "_topdir $PWD/build" -D '__os_install_post %nil' spec
      }
      # with TREE PACKAGE...
      with() {
        tree=$1; shift
        for each; do cp build/RPMS/noarch/$each-1.noarch.rpm $tree/run; done
        chroot $tree /bin/sh -ec 'PATH=/usr/bin; rpm -U /run/*.rpm; rm /run/*.rpm'
      }
      build lib 1; build lib 2; build old 1; build new 1; build app 1
      mv system base; with base lib-1 old-1
      cp -a base updated; with updated lib-2 new-1; chroot updated /bin/rpm -e old
      cp -a base derived; with derived app-1; echo mine >derived/etc/lib.conf
      """;

  @TempDir Path directory = Path.of("");

  @Test
  void appliesTheBasesInstallationsUpgradesAndRemovals() {
    Kernel.required();
    Tool.script(directory, PackageSystems.RPM);
    Tool.script(directory, PACKAGES);
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", disk("base"), "base");
    cli.good("checkin", disk("updated"), "base");
    cli.good("checkin", disk("derived"), "web", "--derived-from", "base@1");

    assertThat(new String(cli.good("rebase", "web", "--onto", "base"), UTF_8))
        .contains("lib 1-1 -> 2-1");

    Path result = directory.resolve("result.raw");
    cli.good("checkout", "web@2", result);
    Tool.run("e2fsck", "-fn", result);
    Kernel.mounted(result, "loop", RpmRebaseTest::assertUpgraded);
  }

  private Path disk(String tree) {
    return Images.ext(
        directory.resolve(tree + ".raw"), "-t ext4 -b 4096", directory.resolve(tree), "200M");
  }

  private static void assertUpgraded(Path root) {
    assertThat(
            Tool.run("chroot", root, "/bin/rpm", "-qa", "--qf", "%{name}-%{version}\\n")
                .text()
                .lines())
        .containsExactlyInAnyOrder("app-1", "lib-2", "new-1");
    assertThat(Tool.upTo(1, "chroot", root, "/bin/rpm", "-Va").text().lines())
        .singleElement()
        .asString()
        .endsWith(" c /etc/lib.conf");
    assertThat(root.resolve("etc/lib.conf")).hasContent("mine");
    assertThat(root.resolve("etc/lib.conf.rpmnew")).hasContent("default 2");
    assertThat(root.resolve("etc/lib.log")).hasContent("post 1\npost 2");
    assertThat(root.resolve("usr/share/lib-1")).doesNotExist();
    assertThat(root.resolve("usr/share/old-1")).doesNotExist();
  }
}
