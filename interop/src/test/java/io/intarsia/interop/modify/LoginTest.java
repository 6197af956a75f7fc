package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code edit --ssh-key} and {@code --password}. */
@Tag("root")
class LoginTest {
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f anna";

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));
  private static Path key = Path.of("");
  private static Path host = Path.of("");

  /** {@code /home} links to a directory that both the guest and the host have. */
  @BeforeAll
  static void create() throws IOException {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
    key = Files.writeString(directory.resolve("key.pub"), "\uFEFF" + KEY + " \r\n\r\n");
    host = Files.createDirectories(directory.resolve("host/anna"));
    Tool.script(
        directory,
        """
        umask 022; mkdir tree; cd tree; mkdir -p etc root/.ssh .%1$s bert; ln -s %1$s/.. home
        echo NAME=test > etc/os-release
        printf '%%s\\n' root:x:0:0::/root:/bin/sh anna:x:1000:100::/home/anna:/bin/sh bert:x:1:1::/bert: > etc/passwd
        printf '%%s\\n' 'root:!*:0:0:99999:7:::' 'anna:!:1::::::' > etc/shadow
        chown 0:42 etc/shadow; chmod 640 etc/shadow; ln -s %1$s bert/.ssh
        printf '# mine\\ncommand="exit 142" %2$s' > root/.ssh/authorized_keys
        """
            .formatted(host, KEY));
    Images.ext(directory.resolve("disk.raw"), "-t ext4", directory.resolve("tree"), "8M");
  }

  private static String text(Object... words) {
    return new String(cli.good(words), UTF_8);
  }

  private static void assertModeAndOwner(String image, String path, String expected) {
    cli.good(
        "edit",
        image,
        "--",
        "sh",
        "-c",
        "stat -c '%a %u:%g' .$0 | grep -qx \"$1\"",
        path,
        expected);
  }

  @Test
  void installsSshKeysWithCorrectOwnerAndMode() throws IOException {
    cli.good("checkin", directory.resolve("disk.raw"), "keys");
    assertThat(
            cli.run("edit", "keys", "--ssh-key", "anna:" + key, "--ssh-key", "root:" + key).err())
        .containsOnlyOnce("the line was not changed");
    assertThat(text("cat", "keys:/root/.ssh/authorized_keys"))
        .isEqualTo("# mine\ncommand=\"exit 142\" " + KEY);
    assertThat(text("cat", "keys:" + host + "/.ssh/authorized_keys")).isEqualTo(KEY + "\n");
    assertModeAndOwner("keys", host + "/.ssh", "700 1000:100");
    assertModeAndOwner("keys", host + "/.ssh/authorized_keys", "600 1000:100");
    assertThat(cli.json("edit", "keys", "--ssh-key", "anna:" + key).isNull()).isTrue();
    cli.refused("is a link", "edit", "keys", "--ssh-key", "bert:" + key);
    cli.refused("no user 'carl'", "edit", "keys", "--ssh-key", "carl:" + key);
    cli.refused(
        "public keys", "edit", "keys", "--ssh-key", "root:" + directory + "/tree/etc/shadow");
    Path truncated = Files.writeString(directory.resolve("cut.pub"), KEY.substring(0, 60));
    cli.refused("complete OpenSSH", "edit", "keys", "--ssh-key", "anna:" + truncated);
    assertThat(cli.json("versions", "keys")).hasSize(2);
    assertThat(host).isEmptyDirectory();
  }

  @Test
  void warnsIfSshdWouldRejectTheKey() throws IOException {
    cli.good("checkin", directory.resolve("disk.raw"), "sshd");
    Path password = Files.writeString(directory.resolve("secret"), "secret");
    String install = "mkdir -p usr/sbin etc/ssh/sshd_config.d; touch usr/sbin/sshd";
    assertThat(warnings(install, "--password", "root:" + password, "--ssh-key", "root:" + key))
        .containsOnlyOnce("no SSH host keys")
        .contains("'anna' is locked")
        .doesNotContain("'root' is locked");
    assertThat(warnings("mkdir -p lib/systemd; touch lib/systemd/systemd"))
        .doesNotContain("host keys");
    cli.good("cat", "sshd:/etc/systemd/system/generate-ssh-host-keys.service");
    assertThat(warnings("cd etc/ssh; echo UsePAM yes >sshd_config; touch ssh_host_rsa_key"))
        .doesNotContain("is locked", "host keys");
    assertThat(warnings("echo 'usepam = no' >etc/ssh/sshd_config.d/first.conf"))
        .contains("'anna' is locked");
  }

  private static String warnings(String script, String... options) {
    List<String> words = new ArrayList<>(List.of("edit", "sshd", "--ssh-key", "anna:" + key));
    words.addAll(List.of(options));
    words.addAll(List.of("--", "sh", "-c", script));
    var result = cli.run(words.toArray());
    assertThat(result.status()).as(result.err()).isZero();
    return result.err();
  }

  @Test
  void aPasswordIsStoredOnlyAsItsHash() throws IOException {
    Path file = Files.writeString(directory.resolve("password"), "\uFEFFopen: sesame\r\n");
    cli.good("checkin", directory.resolve("disk.raw"), "password");
    cli.good("edit", "password", "--password", "root:" + file);
    String shadow = text("cat", "password:/etc/shadow");
    assertThat(shadow).matches("root:\\$6\\$[^:]+:\\d{5}:0:99999:7:::\nanna:!:1::::::\n");
    String hash = shadow.split(":", -1)[1];
    assertThat(Tool.run("perl", "-e", "print crypt('open: sesame', shift)", hash).text().strip())
        .isEqualTo(hash);
    assertModeAndOwner("password", "/etc/shadow", "640 0:42");
    assertThat(text("log")).contains("set the password of root").doesNotContain("sesame");
    assertThat(cli.run("edit", "password", "--password", "root:sesame").err())
        .contains("cannot read the password")
        .doesNotContain("sesame");
    Files.write(file, new byte[] {'p', (byte) 0xe4, 's'});
    cli.refused("not UTF-8", "edit", "password", "--password", "root:" + file);
  }

  @Test
  void aRetrySetsThePasswordButDoesNotRepeatTheCommand() throws IOException {
    cli.good("checkin", directory.resolve("disk.raw"), "base");
    cli.good("checkin", directory.resolve("disk.raw"), "retry", "--derived-from", "base");
    for (String password : new String[] {"old", "new"}) {
      Path file = Files.writeString(directory.resolve(password), password);
      cli.good(
          "edit",
          "--derived-from",
          "base",
          "--retry",
          "--password",
          "root:" + file,
          "--",
          "mkdir",
          "once");
    }
    String hash = text("cat", "retry:/etc/shadow").split(":", -1)[1];
    assertThat(Tool.run("perl", "-e", "print crypt('new', shift)", hash).text().strip())
        .isEqualTo(hash);
  }
}
