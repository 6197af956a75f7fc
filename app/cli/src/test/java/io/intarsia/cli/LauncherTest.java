package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.JvmProfile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.OptionSpec;

/** start.sh chooses the JVM's options as the commands' declarations say. */
class LauncherTest {
  private static final String EARLY_COMPILATION = "-XX:Tier3InvocationThreshold=200";
  private static final String PRETENURING = "-XX:PretenureSizeThreshold=256k";
  private static final String LARGE_YOUNG = "-Xmn192m";
  private static final String CLUSTER_CACHE = "-XX:AOTCache=/cluster.aot";

  private static List<String> expected(JvmProfile profile) {
    return switch (profile) {
      case STANDARD, IMPORT, WEB_SERVER -> List.of();
      case PATCHER -> List.of(LARGE_YOUNG, EARLY_COMPILATION);
      case SNAPSHOT -> List.of(EARLY_COMPILATION, PRETENURING);
      case TRANSFER -> List.of(PRETENURING);
      case SUPERVISOR -> List.of(CLUSTER_CACHE);
      case DISK_SERVER, EDITOR, VM_SERVER -> List.of(EARLY_COMPILATION);
    };
  }

  @Test
  void everyCommandGetsTheOptionsOfItsProfile() throws Exception {
    for (CommandType type : CommandType.values()) {
      assertThat(options("", type.word)).as(type.word).isEqualTo(expected(type.profile));
    }
  }

  @Test
  void skipsEveryGlobalOptionAndItsValue() throws Exception {
    for (OptionSpec option : CommandTypeTest.parser("--version").getCommandSpec().options()) {
      for (String name : option.names()) {
        String line = name + " backup".repeat(option.arity().min()) + " push";
        assertThat(options("", line)).as(line).isEqualTo(expected(JvmProfile.TRANSFER));
        assertThat(CommandTypeTest.parser(line).getSubcommands()).containsOnlyKeys("push");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "start vm, RUN",
    "run dev -- git push, RUN",
    "checkin x.raw backup, CHECKIN",
    "show nightly, SHOW",
    "-qv --store=backup nbd, NBD",
    "/srv/store /mnt -o ro, MOUNT"
  })
  void onlyTheCommandSelectsTheProfile(String line, CommandType type) throws Exception {
    assertThat(options("", line)).isEqualTo(expected(type.profile));
  }

  @ParameterizedTest
  @CsvSource({
    "c.toml, list, true",
    "'', --store c.toml list, true",
    "'', list --store=c.toml, true",
    "'', push web c.toml --store dir, true",
    "c.toml, --store dir list, false",
    "'', cat web:/Cargo.toml, false",
    "'', exec dev -- intarsia --store c.toml list, false"
  })
  void onlyAClusterSelectsItsCache(String store, String line, boolean isCluster) throws Exception {
    assertThat(options(store, line).contains(CLUSTER_CACHE)).isEqualTo(isCluster);
  }

  /** Those of the JVM's options that tell the profiles apart. */
  private static List<String> options(String store, String line) throws Exception {
    String script = "app= java=echo; . ../../app/cli/src/launch/start.sh; start " + line;
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
    builder.environment().put("INTARSIA_STORE", store);
    String output =
        new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(output).endsWith("Main " + line + "\n");
    List<String> options = new ArrayList<>(List.of(output.split(" ")));
    options.retainAll(List.of(EARLY_COMPILATION, PRETENURING, LARGE_YOUNG, CLUSTER_CACHE));
    return options;
  }
}
