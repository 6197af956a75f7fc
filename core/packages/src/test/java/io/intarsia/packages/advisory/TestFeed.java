package io.intarsia.packages.advisory;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes OSV records, with single quotes for double ones, and scans systems with them. */
final class TestFeed {
  private final Path directory;
  private final Map<String, String> pending = new LinkedHashMap<>();

  TestFeed(Path directory) {
    this.directory = directory;
  }

  /** An entry without a fix has "" for {@code fixed}. */
  static String entry(String ecosystem, String name, String fixed) {
    return "{'package':{'ecosystem':'%s','name':'%s'},'ranges':[{'type':'ECOSYSTEM','events':[{'introduced':'0'}%s]}]}"
        .formatted(ecosystem, name, fixed.isEmpty() ? "" : ",{'fixed':'" + fixed + "'}");
  }

  static InstalledSoftware system(String id, String release, InstalledPackage... packages) {
    return new InstalledSoftware(
        new OperatingSystem(id, id + " " + release, release, null, List.of(), null, null),
        List.of(packages),
        List.of(),
        List.of(),
        List.of());
  }

  void add(String id, String fields, String... entries) {
    String record =
        "{%s'id':'%s','affected':[%s]}"
            .formatted(fields.isEmpty() ? "" : fields + ",", id, String.join(",", entries));
    pending.put(id + ".json", record.replace('\'', '"'));
  }

  /** Moves the records that were added into an archive. */
  void zip(String name) throws IOException {
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(directory.resolve(name)))) {
      for (Map.Entry<String, String> each : pending.entrySet()) {
        zip.putNextEntry(new ZipEntry(each.getKey()));
        zip.write(each.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    pending.clear();
  }

  Findings read(InstalledSoftware... systems) throws IOException {
    for (Map.Entry<String, String> each : pending.entrySet()) {
      Files.writeString(directory.resolve(each.getKey()), each.getValue());
    }
    pending.clear();
    Findings findings = new Findings();
    List.of(systems).forEach(findings::ask);
    assertThat(AdvisoryFiles.read(directory, findings).unread()).isEmpty();
    return findings;
  }

  Findings.Result scan(InstalledSoftware software) throws IOException {
    return read(software).of(software);
  }

  List<Advisory> advisories(String id, String release, InstalledPackage... packages)
      throws IOException {
    return scan(system(id, release, packages)).vulnerable().values().stream()
        .flatMap(List::stream)
        .toList();
  }
}
