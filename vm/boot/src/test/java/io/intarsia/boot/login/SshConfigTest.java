package io.intarsia.boot.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.host.HostProgram;
import io.intarsia.live.LiveSeal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has ssh evaluate the entry, without connecting. */
class SshConfigTest {
  @TempDir Path directory;

  private List<String> options(String before, String host) throws IOException {
    UserFiles files = new UserFiles(directory, directory, LiveSeal.NONE);
    SshConfig.write(new Ssh(directory, 2222, Duration.ofSeconds(50)), files);
    Path config = directory.resolve("config");
    Files.writeString(config, before + String.join("\n", SshConfig.entry("dev", files)) + "\n");
    List<String> command = List.of("ssh", "-F", config.toString(), "-G", host);
    return HostProgram.attempt(command).output().lines().toList();
  }

  @Test
  void canBeAppendedToAFileWithoutAFinalNewline() throws IOException {
    assertThat(options("Host other\n  User anna.test", "other")).contains("user anna.test");
  }

  @Test
  void givesUpOnAHungGuestAfterTheTimeout() throws IOException {
    assertThat(options("", "dev")).contains("serveraliveinterval 15", "serveralivecountmax 4");
  }

  @Test
  void leavesAgentForwardingToTheUser() throws IOException {
    assertThat(options("", "dev"))
        .contains("port 2222", "identitiesonly yes", "forwardagent no")
        .doesNotContain("identityagent none");
  }
}
