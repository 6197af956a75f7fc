package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Backs up, boot-tests and restores VMs with the settings in {@code device-settings.xml}. */
@Tag("daemon")
@Tag("disk")
@Needs(Privilege.HIDE_ROOT)
class DeviceSettingsTest {
  /** Where a disk's data is, and its format, which every restore changes. */
  private static final String LOCATION = "(@type|/driver@type|/source|/backingStore).*";

  @SuppressWarnings("NullAway.Init")
  private static Libvirt libvirt;

  @SuppressWarnings("NullAway.Init")
  private static ResidentCli resident;

  @TempDir Path work;
  private List<Xml> cases = List.of();

  @BeforeAll
  static void startLibvirt() throws IOException {
    libvirt = Libvirt.start();
    resident = new ResidentCli(libvirt.environment());
  }

  @AfterEach
  void removeVms() {
    libvirt.clear();
  }

  @AfterAll
  static void stopLibvirt() {
    resident.close();
    libvirt.close();
  }

  static Stream<Named<Xml>> vms() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            DeviceSettingsTest.class.getResourceAsStream("device-settings.xml"))) {
      return Xml.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)).all("vm").stream()
          .map(vm -> Named.of(vm.get("name"), vm));
    }
  }

  @ParameterizedTest
  @MethodSource("vms")
  void eachSettingIsKeptOrOmittedWithAWarning(Xml vm) throws IOException {
    Version installed = Version.parse(libvirt.virsh("--version"));
    cases =
        vm.all("case").stream()
            .filter(each ->
                each.get("since").isEmpty()
                    || Version.parse(each.get("since")).compareTo(installed) <= 0)
            .toList();
    boolean starts = !vm.get("start").equals("no");
    Xml original = define();
    run(0, "init");
    assertWarns(backUp("stopped").err(), "stopped");
    if (starts) {
      libvirt.virsh("start", "--paused", "vm");
      assertWarns(backUp("running").err(), "running");
      assertThat(backUp("running").out()).asString().doesNotContain("bitmap");
    }
    // The boot sector halts, so the result is "unknown".
    assertWarns(run(5, "test-boot", "vm", "--timeout=1s", "--memory=128M").err(), "boot");
    restore(
        original,
        false,
        starts ? List.of("--copy=" + work) : List.of("--copy=" + work, "--no-start"));
    restore(original, true, List.of(starts ? "--move-to=" + work : "--no-start"));
  }

  /** A disk that is left out is a gap, unless it is optional and missing. */
  private Cli.Outcome backUp(String state) {
    List<String> gaps =
        cases.stream()
            .filter(each -> !each.get(state).isEmpty())
            .map(each -> each.children().getFirst())
            .filter(disk -> disk.get("source", "startupPolicy").isEmpty())
            .map(DeviceSettingsTest::key)
            .toList();
    Cli.Outcome outcome = run(gaps.isEmpty() ? 0 : 5, "backup", "vm");
    assertThat(JsonMapper.shared().readTree(outcome.out()).at("/0/gaps").findValuesAsString("name"))
        .containsExactlyInAnyOrderElementsOf(gaps);
    return outcome;
  }

  private Xml define() throws IOException {
    String devices =
        cases.stream()
            .map(each -> each.children().getFirst().toString())
            .collect(Collectors.joining());
    byte[] data = Arrays.copyOf(HexFormat.of().parseHex("faf4ebfd"), 1 << 20);
    data[510] = 0x55;
    data[511] = (byte) 0xaa;
    Path content = Files.write(work.resolve("content"), data);
    Pattern.compile("WORK/(\\w+\\.(raw|qcow2|vdi|vmdk))")
        .matcher(devices)
        .results()
        .forEach(file ->
            Tool.run(
                "qemu-img", "convert", "-O", file.group(2), content, work.resolve(file.group(1))));
    Files.createDirectory(work.resolve("directory"));
    String domain =
        """
        <domain type='qemu'><name>vm</name><memory unit='MiB'>32</memory><iothreads>1</iothreads>
        <memoryBacking><source type='memfd'/><access mode='shared'/></memoryBacking>
        <throttlegroups><throttlegroup><group_name>limit</group_name>
        <total_iops_sec>100000</total_iops_sec></throttlegroup></throttlegroups>
        <os><type arch='x86_64' machine='pc'>hvm</type></os><features><acpi/></features>
        <devices>%s</devices></domain>
        """
            .formatted(devices.replace("WORK", work.toString()));
    libvirt.virsh("define", Files.writeString(work.resolve("vm.xml"), domain));
    return Xml.parse(libvirt.virsh("dumpxml", "vm"));
  }

  private void restore(Xml original, boolean isLive, List<String> options) throws IOException {
    libvirt.clear();
    String[] words =
        Stream.concat(Stream.of("restore", "vm"), options.stream()).toArray(String[]::new);
    JsonNode result = JsonMapper.shared().readTree(run(0, words).out());
    Tool.run("sh", "-c", result.at("/server/stop").asString(""));
    assertWarns(result.get("notes").toString(), "restore");
    if (isLive) {
      assertWarns(result.get("notes").toString(), "live-drops");
    }
    Xml restored = Xml.parse(libvirt.virsh("dumpxml", "--inactive", "vm"));
    for (Xml each : cases) {
      Xml device = each.children().getFirst();
      List<String> expected = new ArrayList<>(settings(original, device));
      assertThat(expected).isNotEmpty();
      expected.removeIf(setting -> setting.matches(each.get("drops")));
      if (isLive && !each.get("live-drops").isEmpty()) {
        expected.removeIf(setting -> setting.contains(each.get("live-drops")));
      }
      List<String> found = new ArrayList<>(settings(restored, device));
      if (isLive && options.contains("--no-start")) {
        expected.removeIf(setting -> setting.contains("error_policy="));
        found.removeIf(setting -> setting.endsWith("error_policy=stop"));
      }
      assertThat(found).as(options + " " + key(device)).isEqualTo(expected);
    }
    for (Xml disk : restored.all("devices/disk")) {
      if (disk.get("source", "file").endsWith(".qcow2")) {
        Tool.run("qemu-img", "compare", "-U", disk.get("source", "file"), work.resolve("content"));
      }
    }
  }

  /** The settings that a device has in a definition, such as {@code /driver@cache=none}. */
  private static List<String> settings(Xml domain, Xml device) {
    return domain.all("devices/" + device.name()).stream()
        .filter(each -> key(each).equals(key(device)))
        .flatMap(each -> flatten("", each))
        .filter(setting -> !device.name().equals("disk") || !setting.matches(LOCATION))
        .toList();
  }

  private static Stream<String> flatten(String path, Xml element) {
    List<String> all = new ArrayList<>();
    all.add(path + "=" + (element.children().isEmpty() ? element.content() : ""));
    element.attributes().forEach((name, value) -> all.add(path + "@" + name + "=" + value));
    element
        .children()
        .forEach(child -> flatten(path + "/" + child.name(), child).forEach(all::add));
    return all.stream();
  }

  private static String key(Xml device) {
    return device.name().equals("disk")
        ? device.get("target", "dev")
        : device.get("mac", "address");
  }

  private void assertWarns(String messages, String step) {
    cases.forEach(each -> assertThat(messages).as(step).contains(each.get(step)));
  }

  private Cli.Outcome run(int status, String... words) {
    Object[] command = Stream.concat(Stream.of("--json"), Stream.of(words)).toArray();
    Cli.Outcome outcome = resident.run(Cli.at(work.resolve("store")), command);
    assertThat(outcome.status())
        .as(
            "%s: %s%s",
            List.of(words), outcome.err(), new String(outcome.out(), StandardCharsets.UTF_8))
        .isEqualTo(status);
    return outcome;
  }
}
