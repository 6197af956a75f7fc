package io.intarsia.cli.command.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** adopt.sh must leave systemd nothing to rename or chown, which SELinux may deny it. */
@Tag("root")
@Needs(Privilege.OTHER_USERS)
class StoreHandoverTest {
  @TempDir Path state;

  @BeforeEach
  void createStoreAsTheNightlyJobDoes() throws IOException {
    Files.createDirectories(state.resolve("intarsia/packs"));
    Files.writeString(state.resolve("intarsia/packs/1"), "data");
  }

  @Test
  void movesTheStoreAndGivesItADynamicOwner() throws Exception {
    adopt("yes");

    assertThat(Files.readSymbolicLink(state.resolve("intarsia"))).hasToString("private/intarsia");
    assertThat(state.resolve("intarsia/packs/1")).hasContent("data");
    assertThat(owner("intarsia")).isBetween(61184, 65519).isEqualTo(owner("intarsia/packs/1"));
  }

  @Test
  void keepsTheOwnerOfAStoreThatTheServerHasUsed() throws Exception {
    adopt("yes");
    Files.setAttribute(state.resolve("intarsia"), "unix:uid", 65534);
    adopt("yes");

    assertThat(owner("intarsia")).isEqualTo(65534);
  }

  @Test
  void leavesTheStoreAloneIfTheServiceHasNoDynamicUser() throws Exception {
    adopt("no");

    assertThat(state.resolve("private")).doesNotExist();
    assertThat(owner("intarsia")).isZero();
  }

  @Test
  void refusesToMoveTheDirectoryOfANode() throws Exception {
    Files.writeString(state.resolve("intarsia/node"), "1");

    assertThat(adopt("yes", 78)).contains("StateDirectory=intarsia-server");
    assertThat(state.resolve("private")).doesNotExist();
  }

  private int owner(String file) throws IOException {
    return (Integer) Files.getAttribute(state.resolve(file), "unix:uid");
  }

  private void adopt(String dynamicUser) throws IOException, InterruptedException {
    assertThat(adopt(dynamicUser, 0)).isEmpty();
  }

  private String adopt(String dynamicUser, int status) throws IOException, InterruptedException {
    Path systemctl =
        Files.writeString(
            state.resolve("systemctl"),
            """
            #!/bin/sh
            case $* in
            --version) echo 'systemd 252 (252-46.el9)' ;;
            *' DynamicUser '*) echo %s ;;
            *' StateDirectory '*) echo intarsia ;;
            *' User '*) echo intarsia.test ;;
            esac
            """
                .formatted(dynamicUser));
    assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder = new ProcessBuilder("sh", "src/package/adopt.sh", state.toString());
    builder.environment().put("PATH", state + ":" + System.getenv("PATH"));
    Process shell = builder.redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
