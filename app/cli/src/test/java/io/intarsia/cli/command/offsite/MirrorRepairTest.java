package io.intarsia.cli.command.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.cli.GapRuns;
import io.intarsia.cli.Run;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Result;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store and its mirror repair each other, and damage never propagates between them. */
@Tag("slow")
class MirrorRepairTest {
  @TempDir Path home;
  private final List<String> options = new ArrayList<>();

  private Path store() {
    return home.resolve(".intarsia");
  }

  private Path mirror() {
    return home.resolve("mirror");
  }

  private Run run(int status, String... words) {
    Run run =
        Run.at(home, Stream.concat(options.stream(), Stream.of(words)).toArray(String[]::new));
    assertThat(run.status()).as(run.err()).isEqualTo(status);
    return run;
  }

  private Run update(int status, String... more) {
    return run(
        status,
        Stream.concat(Stream.of("mirror", mirror().toString()), Stream.of(more))
            .toArray(String[]::new));
  }

  /** Creates more records than a mirror update downloads unconditionally. */
  private void createMirror(boolean isEncrypted) throws IOException {
    if (isEncrypted) {
      Path key = Files.writeString(home.resolve("key"), "01".repeat(32));
      options.addAll(List.of("--key-file", key.toString()));
      run(0, "init", "--encrypt");
    }
    byte[] disk = new byte[300 << 10];
    new Random(1).nextBytes(disk);
    run(0, "checkin", Files.write(home.resolve("disk.raw"), disk).toString(), "disk");
    run(0, "config", "gc.slack", "0%");
    for (int i = 0; i < 11; i++) {
      run(0, "describe", "disk", "change " + i);
    }
    update(0);
  }

  private Map<String, byte[]> mirrored() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(mirror())) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(mirror().relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return files;
  }

  private void assertMirrorHas(Map<String, byte[]> files) {
    files.forEach((name, bytes) -> assertThat(mirror().resolve(name)).hasBinaryContent(bytes));
  }

  private static void replace(Path file, byte[] bytes) throws IOException {
    var modified = Files.getLastModifiedTime(file);
    Files.delete(file);
    Files.setLastModifiedTime(Files.write(file, bytes), modified);
  }

  private static void flip(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset % bytes.length] ^= 0x40;
    replace(file, bytes);
  }

  private String largestPack() throws IOException {
    return mirrored().entrySet().stream()
        .filter(file -> file.getValue().length > 200 << 10)
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private MirrorStatus status() throws IOException {
    try (Workspace workspace = new Workspace(store())) {
      return new MirrorStatuses(workspace).list().getFirst();
    }
  }

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void updateReplacesAllSmallFiles(boolean isEncrypted) throws IOException {
    createMirror(isEncrypted);
    Map<String, byte[]> good = mirrored();
    List<String> small =
        good.keySet().stream().filter(name -> !name.matches("(packs|heal)/.*")).toList();

    for (String name : small) {
      flip(mirror().resolve(name), 8); // the format version
    }
    assertThat(update(0).err()).contains("damaged or missing files in the mirror");
    assertMirrorHas(good);

    for (int i = 0; i < small.size(); i++) {
      if (i % 3 == 0) {
        Files.delete(mirror().resolve(small.get(i)));
      } else {
        replace(mirror().resolve(small.get(i)), new byte[0]);
      }
    }
    update(0);
    assertMirrorHas(good);
  }

  @Test
  void reencryptionIsNotReportedAsDamage() throws IOException {
    createMirror(true);
    run(0, "key", "rotate", "--reencrypt");

    assertThat(update(0, "--verify=100").err()).isEmpty();
  }

  @Test
  void doesNotTreatNewerFormatsAsDamage() throws IOException {
    createMirror(false);
    for (var checksum :
        Map.of("store", 56, RecordFile.key(12), 24, RecordFile.key(2), 24).entrySet()) {
      byte[] original = Files.readAllBytes(mirror().resolve(checksum.getKey()));
      byte[] newer = original.clone();
      newer[8] = 99;
      LittleEndian.put64(newer, checksum.getValue(), TwinCrc.of(newer, 0, checksum.getValue()));
      replace(mirror().resolve(checksum.getKey()), newer);

      assertThat(update(ExitStatus.FAILED).err()).contains("later release");
      assertThat(mirror().resolve(checksum.getKey())).hasBinaryContent(newer);
      replace(mirror().resolve(checksum.getKey()), original);
    }
    assertThat(status().lastUpdate().result()).isEqualTo(Result.FAILED);
    assertThat(status().updated()).isBefore(status().lastUpdate().time());
  }

  @Test
  void rejectsAnotherStoresMirrorEvenWithoutItsHeader() throws IOException {
    createMirror(false);
    replace(mirror().resolve("store"), new byte[0]);
    Files.delete(mirror().resolve("store.copy"));
    Map<String, byte[]> before = mirrored();
    options.addAll(List.of("--store", home.resolve("other").toString()));
    run(0, "init");
    run(0, "checkin", home.resolve("disk.raw").toString(), "disk");
    for (int i = 0; i < 12; i++) {
      run(0, "describe", "disk", "other " + i);
    }

    update(ExitStatus.FAILED);
    assertMirrorHas(before);
  }

  @Test
  void damagedFilesOfTheStoreNeverReplaceGoodOnes() throws IOException {
    createMirror(false);
    Map<String, byte[]> good = mirrored();
    Map<String, String> oneOfEachKind = new TreeMap<>();
    good.keySet().forEach(name -> oneOfEachKind.put(name.replaceAll("[0-9a-f/]", ""), name));
    oneOfEachKind.values().remove("last-record");
    for (String name : oneOfEachKind.values()) {
      byte[] original = Files.readAllBytes(mirror().resolve(name));
      flip(store().resolve(name), original.length / 2);

      Run.at(home, "mirror", mirror().toString(), "--verify=100");
      assertThat(mirror().resolve(name)).hasBinaryContent(original);
      replace(store().resolve(name), original);
    }
  }

  @Test
  void rotatingSamplesFindADamagedPackOnce() throws IOException {
    createMirror(false);
    assertThat(status().lastCheck()).isNull();
    Map<String, byte[]> good = mirrored();
    String pack = largestPack();
    flip(mirror().resolve(pack), 100_000);

    List<Integer> statuses = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      int status = Run.at(home, "mirror", mirror().toString(), "--verify=34%").status();
      statuses.add(status);
      assertThat(status().lastCheck())
          .extracting(MirrorStatus.Run::result)
          .isEqualTo(status == 0 ? Result.OK : Result.REPAIRED);
    }
    assertThat(statuses).containsExactlyInAnyOrder(0, 0, ExitStatus.DAMAGE_FOUND);
    assertMirrorHas(good);

    Files.delete(mirror().resolve(pack));
    assertThat(update(ExitStatus.DAMAGE_FOUND, "--verify=1").err()).contains(pack);
  }

  private void loseRecord(long number) throws IOException {
    Files.delete(store().resolve(RecordFile.key(number)));
    Files.delete(store().resolve(RecordFile.copyKey(number)));
    Files.delete(store().resolve("catalog.db"));
  }

  private String failedRepair(String... more) {
    String[] words = Stream.concat(Stream.of("repair"), Stream.of(more)).toArray(String[]::new);
    Run run = run(ExitStatus.DAMAGE_FOUND, words);
    return new String(run.out(), UTF_8) + run.err();
  }

  @Test
  void repairAbandonsNoRecordBeforeTheMirrorIsTried() throws IOException {
    String stale = home.resolve("stale").toString();
    String disk = home.resolve("disk.raw").toString();
    createMirror(false);
    run(0, "mirror", stale);
    run(0, "checkin", disk, "disk");
    run(0, "describe", "disk", "mirrored");
    update(0);
    run(0, "describe", "disk", "not mirrored");
    run(0, "describe", "disk", "newest");

    loseRecord(13);
    assertThat(failedRepair()).contains("repair --from " + mirror());
    assertThat(failedRepair("--from", disk)).contains("has discarded nothing");
    assertThat(failedRepair("--from", stale)).contains("has discarded nothing");
    run(0, "repair", "--from", mirror().toString());
    run(0, "show", "disk@2");

    loseRecord(15);
    assertThat(failedRepair("--from", mirror().toString())).contains("has discarded nothing");
    assertThat(failedRepair("--accept-lost-records")).contains("has now been discarded");
    run(0, "repair", "--accept-lost-records");

    loseRecord(2);
    assertThat(failedRepair("--accept-lost-records")).contains("has now been discarded");
    assertThat(failedRepair()).contains("on hold").doesNotContain("Repair from the mirror");
    run(0, "repair", "--accept-lost-records");
    run(0, "verify");
    assertThat(update(ExitStatus.FAILED).err()).contains("diverged");
  }

  @Test
  void repairOfARestoredStoreAbandonsNoRecordThatItsMirrorHas() throws IOException {
    createMirror(false);
    FileTrees.delete(store());
    run(0, "mirror", "--restore", mirror().toString());
    loseRecord(1);

    assertThat(failedRepair()).contains("has discarded nothing", "repair --from " + mirror());
    run(0, "repair", "--from", mirror().toString());
    run(0, "show", "disk@1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repairAbandonsNoRecordThatTheMirrorFailsToDeliver(boolean isCopy) throws IOException {
    createMirror(false);
    loseRecord(1);
    Files.delete(mirror().resolve(isCopy ? RecordFile.key(1) : RecordFile.copyKey(1)));
    Path remaining = mirror().resolve(isCopy ? RecordFile.copyKey(1) : RecordFile.key(1));
    byte[] record = Files.readAllBytes(remaining);
    replace(remaining, new byte[33 << 20]); // unlike a mode of 0, this is a read error for root too

    assertThat(run(ExitStatus.FAILED, "repair", "--from", mirror().toString()).err())
        .contains(RecordFile.key(1), "read error", "has discarded nothing");

    replace(remaining, record);
    run(0, "repair", "--from", mirror().toString());
    run(0, "show", "disk@1");
  }

  @Test
  void verifyInPlaceFindsThatTheNewestRecordIsLost() throws IOException {
    createMirror(false);
    run(0, "--store", mirror().toString(), "verify");
    Files.delete(mirror().resolve(RecordFile.key(12)));
    Files.delete(mirror().resolve(RecordFile.copyKey(12)));

    Run verify = run(ExitStatus.DAMAGE_FOUND, "--store", mirror().toString(), "verify");
    assertThat(new String(verify.out(), UTF_8)).contains("may lack the newest versions");
    run(0, "--store", mirror().toString(), "verify", "disk@1");
  }

  @Test
  void repairSuggestsCommandsThatRecoverDataFromTheMirror() throws IOException {
    createMirror(false);
    Files.delete(store().resolve(largestPack()));

    String advice = new String(run(ExitStatus.DAMAGE_FOUND, "repair").out(), UTF_8);
    List<String> commands = advice.lines().filter(line -> line.startsWith("  intarsia ")).toList();
    assertThat(commands).hasSize(1);
    for (String command : commands) {
      String[] words = command.replaceFirst("#.*", "").strip().split(" ", -1);

      run(0, Arrays.copyOfRange(words, 1, words.length));
    }
    run(0, "checkout", "disk", home.resolve("back.raw").toString());
    assertThat(home.resolve("back.raw")).hasSameBinaryContentAs(home.resolve("disk.raw"));

    flip(store().resolve("store"), 20);
    flip(store().resolve("store.copy"), 20);
    Run withoutHeaders = Run.at(home, "repair");
    assertThat(withoutHeaders.err() + new String(withoutHeaders.out(), UTF_8))
        .contains("mirror --restore " + mirror());
  }

  @Test
  void restoreRejectsAWrongKeyBeforeItDownloadsButNeedsNone() throws IOException {
    createMirror(true);
    Path scratch = home.resolve("scratch");
    String[] restore = {"--store", scratch.toString(), "mirror", "--restore", mirror().toString()};
    Files.writeString(home.resolve("key"), "02".repeat(32));

    assertThat(run(ExitStatus.FAILED, restore).err()).contains("wrong passphrase or key");
    assertThat(scratch).isEmptyDirectory();

    options.clear();
    options.add("--json");
    Run unverified = run(5, restore);
    assertThat(unverified.err()).contains("was not verified", "--allow-incomplete=verification");
    List<Gap> gaps = GapRuns.gapsOf(unverified);
    assertThat(gaps).extracting(Gap::kind).containsExactly(GapKind.STEP);

    options.add(gaps.getFirst().acceptance());
    restore[1] = home.resolve("accepted").toString();
    assertThat(GapRuns.gapsOf(run(0, restore))).singleElement().matches(Gap::accepted);
  }
}
