package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the SQL queries of docs/guides/inventory.md verbatim. */
class FiveQuestionsTest {
  /** Data that only {@code web@1} has must not appear in queries about default versions. */
  private static final String DISKS =
      """
      disk() { # name, system, OpenSSL, host key, configuration, setuid program, package
        mkdir -p $1/etc/ssh $1/var/lib/dpkg $1/bin
        printf 'ID=%s\\nVERSION_ID=12\\n' $2 >$1/etc/os-release
        p='Package: %s\\nStatus: install ok installed\\nSource: %s\\nVersion: %s\\n\\n'
        printf "$p" libssl3 openssl $3 libssl-dev openssl $3 $7 $7 1 >$1/var/lib/dpkg/status
        echo $4 >$1/etc/ssh/ssh_host_rsa_key
        echo public >$1/etc/ssh/ssh_host_rsa_key.pub
        echo $5 >$1/etc/ssh/sshd_config
        touch $1/bin/su $1/bin/$6 $1/bin/$1
        chmod 4755 $1/bin/su; chmod 6755 $1/bin/$6; chmod 2755 $1/bin/$1
        mke2fs -q -t ext4 -d $1 $1.raw 2m
      }
      disk web1 debian 3.0.9 mail old old unattended-upgrades
      disk web2 debian 3.0.15 cloned new su dash
      disk db1 ubuntu 3.0.15 cloned old su dash
      disk db2 ubuntu 3.0.15 cloned old backdoor unattended-upgrades
      disk mail1 devuan 3.0.11 mail new su dash
      """;

  @TempDir Path directory;

  private static List<String> blocks(String language) throws IOException {
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(Path.of("../docs/guides/inventory.md")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  @Test
  void documentedQueriesReturnExpectedRows() throws IOException {
    Tool.script(directory, DISKS);
    Cli cli = Cli.create(directory.resolve("store"));
    for (String disk : List.of("web1", "web2", "db1", "db2", "mail1")) {
      cli.good("checkin", directory.resolve(disk + ".raw"), disk.replaceAll("\\d", ""));
    }
    cli.good("inventory", directory.resolve("tables"));
    List<String> answers = new ArrayList<>();
    for (String question : blocks("sql")) {
      Files.writeString(directory.resolve("question"), blocks("sqlite").getFirst() + question);
      Tool.script(directory, "sqlite3 -bail <question >answer");
      answers.add(Files.readString(directory.resolve("answer")));
    }
    String key =
        "|/etc/ssh/ssh_host_rsa_key|"
            + Tool.sha256(directory.resolve("db2/etc/ssh/ssh_host_rsa_key"));
    String created = cli.json("versions", "web").get(1).get("created").asString();
    assertThat(answers)
        .containsExactly(
            "3.0.15|2\n3.0.11|1\n",
            "web|debian|12\n",
            "db" + key + "\nweb" + key + "\n",
            "/bin/backdoor|db\n",
            "web|2|" + created + "\n");
  }
}
