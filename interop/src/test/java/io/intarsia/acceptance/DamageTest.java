package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Deletes, truncates or flips a bit in each file of a plain or encrypted store. Either verify
 * reports the file and the unreadable versions, or reads are unaffected. A check-out returns the
 * image, or reports the damage and leaves no file. Other images remain readable. Damage outside
 * packs loses no image and is repairable, although the index must be rebuilt before reading. The
 * store's own {@code DamageTest} covers every offset of every file.
 */
@ParameterizedClass(name = "encrypted: {0}")
@ValueSource(booleans = {false, true})
@Tag("variants")
class DamageTest {
  private static final long SEED = 20260109;
  private static final int FLIPS_PER_FILE = 40;
  private static final int SAMPLED_DAMAGES = 2;

  /** A kind with this many files gets enough different damage from one sample for each. */
  private static final int MANY_FILES = 4;

  private static final List<String> NAMES = List.of("disk", "noise", "resembling");

  @TempDir static Path shared = Path.of("");

  @Parameter boolean isEncrypted;
  @TempDir Path directory = Path.of("");
  private Path intact = Path.of("");
  private Path key = Path.of("");
  private KeySource keys = KeySource.NONE;
  private final Map<String, Path> images = new TreeMap<>();

  /** Copies a fixture store, which is created once and has a file of each kind. */
  @BeforeEach
  void copyStore() throws IOException {
    Path fixture = shared.resolve(isEncrypted ? "encrypted" : "plain");
    key = fixture.resolve("key");
    if (isEncrypted) {
      keys = () -> Secret.of(Files.readAllBytes(key));
    }
    for (String name : NAMES) {
      images.put(name, fixture.resolve(name + ".img"));
    }
    if (!Files.exists(fixture)) {
      Files.createDirectory(fixture);
      intact = fixture.resolve("sound");
      makeStore(fixture);
    }
    intact = directory.resolve("sound");
    Tool.run("cp", "-a", fixture.resolve("sound"), intact);
  }

  private void makeStore(Path fixture) throws IOException {
    Files.write(key, TestKeys.hexadecimal(SEED));
    Cli cli = Cli.at(intact);
    cli.good(isEncrypted ? withKey("init", "--encrypt") : withKey("init"));
    Path tree = Images.tree(fixture.resolve("tree"), 8);
    Images.ext(fixture.resolve("disk.img"), "-t ext4", tree, "8M");
    Images.random(fixture.resolve("noise.img"), SEED, 700_000);
    Path gone = Images.random(fixture.resolve("gone.img"), SEED + 1, 300_000);
    Stored.checkIn(intact, keys, gone, "gone");
    cli.good(withKey("config", "undelete.days", "0"));
    cli.good(withKey("config", "compression.level", "3"));
    if (isEncrypted) {
      cli.good(withKey("key", "rotate"));
    }
    for (String name : List.of("disk", "noise")) {
      cli.good(withKey("checkin", images.getOrDefault(name, fixture), name));
    }
    Path resembling = createSimilarDisk(fixture, tree);
    cli.good(withKey("checkin", resembling, "resembling", "--derived-from", "disk@1"));
    cli.good(withKey("remove", "gone@1"));
    try (Store reader = Store.open(StoreBackend.of(intact), Access.READ, keys)) {
      // the reader keeps some packs condemned
      cli.good(withKey("gc"));
      assertThat(reader.directory()).isEqualTo(intact);
    }
    cli.good(withKey("verify", "--sample", "50%"));
    assertThat(isEncrypted || hasDependentPack()).isTrue();
  }

  private boolean hasDependentPack() throws IOException {
    try (Stream<Path> packs = Files.walk(intact.resolve("packs"))) {
      for (Path pack : (Iterable<Path>) packs.filter(Files::isRegularFile)::iterator) {
        if (Files.readAllBytes(pack)[10] == PackLayout.DEPENDENT) {
          return true;
        }
      }
    }
    return false;
  }

  /** Creates a disk whose files are stored as deltas against those of the first disk. */
  private static Path createSimilarDisk(Path fixture, Path tree) throws IOException {
    try (Stream<Path> files = Files.list(tree.resolve("usr/share"))) {
      for (Path file : (Iterable<Path>) files::iterator) {
        byte[] bytes = Files.readAllBytes(file);
        byte[] shifted = Arrays.copyOf(new byte[] {1}, bytes.length + 1);
        System.arraycopy(bytes, 0, shifted, 1, bytes.length);
        Files.write(file, shifted);
      }
    }
    return Images.ext(fixture.resolve("resembling.img"), "-t ext4", tree, "8M");
  }

  /** Adds the key option to the arguments if the store is encrypted. */
  private Object[] withKey(Object... words) {
    List<Object> all = new ArrayList<>(isEncrypted ? List.of("--key-file", key) : List.of());
    all.addAll(List.of(words));
    return all.toArray();
  }

  /** A deletion, truncation or bit flip, with its description. */
  private record Damage(String words, int offset, int bit) {
    static final Damage MISSING = new Damage("missing", -1, -1);

    void apply(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      if (offset < 0) {
        Files.delete(file);
      } else if (bit < 0) {
        Images.resize(file, offset);
      } else {
        bytes[offset] ^= (byte) (1 << bit);
        Files.write(file, bytes);
      }
    }
  }

  @TestFactory
  Stream<DynamicTest> detectsOrToleratesDamageToEachFile() throws IOException {
    Random random = Sample.random(SEED);
    List<DynamicTest> tests = new ArrayList<>();
    for (Map.Entry<String, List<Path>> kind : filesByKind().entrySet()) {
      for (Path file : kind.getValue()) {
        String name = intact.relativize(file).toString();
        List<Damage> all = damages((int) Files.size(file), random);
        if (name.equals("condemned")) {
          all.remove(Damage.MISSING); // see repairsMissingListOfCondemnedPacks
        }
        Collections.shuffle(all, random); // so that files get different kinds of damage
        int count = kind.getValue().size() < MANY_FILES ? SAMPLED_DAMAGES : 1;
        List<Damage> damages = Sample.of(count, all);
        tests.add(DynamicTest.dynamicTest(name, () -> assertEachDamageHandled(name, damages)));
      }
    }
    return tests.stream();
  }

  /** Groups the store's non-empty files by top-level name. */
  private Map<String, List<Path>> filesByKind() throws IOException {
    Map<String, List<Path>> kinds = new TreeMap<>();
    try (Stream<Path> files = Files.walk(intact)) {
      for (Path file : (Iterable<Path>) files.filter(Files::isRegularFile).sorted()::iterator) {
        if (Files.size(file) > 0) {
          String name = intact.relativize(file).toString();
          String folder = name.contains("/") ? name.substring(0, name.indexOf('/')) : name;
          kinds.computeIfAbsent(folder, _ -> new ArrayList<>()).add(file);
        }
      }
    }
    assertThat(kinds)
        .containsKeys("store", "packs", "index", "records", "settings", "condemned", "verified")
        .containsKey(isEncrypted ? "catalog-2.db" : "catalog.db");
    if (isEncrypted) {
      assertThat(kinds).containsKeys("keys", "keys.copy");
    }
    return kinds;
  }

  private static List<Damage> damages(int size, Random random) {
    List<Damage> damages = new ArrayList<>(List.of(Damage.MISSING));
    for (int length : new int[] {0, size / 2, size - 1}) {
      damages.add(new Damage("cut to " + length + " of " + size, length, -1));
    }
    for (int i = 0; i < FLIPS_PER_FILE; i++) {
      // Half of the flips hit the ends of the file, where headers and tables are.
      int edge = Math.min(size, 64);
      int offset =
          switch (i % 4) {
            case 0 -> random.nextInt(edge);
            case 1 -> size - 1 - random.nextInt(edge);
            default -> random.nextInt(size);
          };
      damages.add(new Damage("flipped at " + offset + " of " + size, offset, random.nextInt(8)));
    }
    return damages;
  }

  /**
   * An absent {@code condemned} is a valid, empty list. Verify can therefore only report its
   * effect: the packs that gc has deleted, and that the index still lists, appear to be missing.
   */
  @Test
  void repairsMissingListOfCondemnedPacks() throws IOException {
    Files.delete(intact.resolve("condemned"));
    assertThat(findDamage(intact))
        .isNotEmpty()
        .allMatch(damage -> damage.file().startsWith("packs/") && damage.versions().isEmpty());
    assertRepairable(intact, "condemned missing");
  }

  /** The flips make the catalog appear to be from an older release; the last, from a newer one. */
  @Test
  void handlesCorruptCatalogSchemaVersion() throws IOException {
    String name = isEncrypted ? "catalog-2.db" : "catalog.db";
    int lastByteOfUserVersion = 63;
    List<Damage> damages = new ArrayList<>();
    for (int bit : new int[] {0, 2, 1, 3, 4}) { // the last gives an unknown schema
      damages.add(new Damage("schema flipped in bit " + bit, lastByteOfUserVersion, bit));
    }
    assertEachDamageHandled(name, damages);
    damages.getLast().apply(intact.resolve(name));
    Cli cli = Cli.at(intact);
    assertThat(cli.run(withKey("remove", "noise@1")).err())
        .contains(name, "schema", "intarsia rebuild catalog");
    cli.good(withKey("rebuild", "catalog"));
    cli.good(withKey("remove", "noise@1"));
  }

  private void assertEachDamageHandled(String name, List<Damage> damages) throws IOException {
    for (Damage damage : damages) {
      Path store = directory.resolve("damaged");
      Tool.run("cp", "-a", intact, store);
      damage.apply(store.resolve(name));
      try {
        assertFoundOrHarmless(store, name, name + " " + damage.words);
        if (!name.startsWith("packs/") && damage.bit < 0) {
          assertRepairable(store, name + " " + damage.words);
        }
      } finally {
        Tool.run("rm", "-rf", store, directory.resolve("verified"));
      }
    }
  }

  private void assertFoundOrHarmless(Path store, String file, String what) throws IOException {
    Path copy = directory.resolve("verified");
    Tool.run("cp", "-a", store, copy);
    Findings found = verify(copy, file, what);
    Tool.run("rm", "-r", copy);
    assertThat(found.hasDamage() || listing(store).equals(listing(intact)))
        .as("%s: verify finds nothing, and the listing differs", what)
        .isTrue();
    for (Map.Entry<String, Path> image : images.entrySet()) {
      String problem = checkOutError(store, image.getKey(), image.getValue(), what);
      if (problem != null && file.startsWith("index/")) {
        assertThat(problem)
            .as(what)
            .containsPattern("index(/\\S+)? is damaged: .*run 'intarsia rebuild index'");
        assertThat(found.hasDamage()).as(what).isTrue();
      } else if (problem != null) {
        // a corrupt version field may look like the format of another release
        assertThat(file).as("%s: %s", what, problem).matches("packs/.*|store");
        String version = image.getKey() + "@1";
        assertThat(found.versions()).as("%s: %s, verify", what, problem).contains(version);
        assertThat(problem).as(what).contains(Path.of(file).getFileName().toString());
      }
    }
  }

  private void assertRepairable(Path store, String what) throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      assertThat(library.repair(List.of(), keys, Progress.none()).damaged()).as(what).isEmpty();
    }
    Stored.assertSound(store, keys);
    for (Map.Entry<String, Path> image : images.entrySet()) {
      Stored.assertContentEquals(store, keys, image.getKey(), image.getValue());
    }
    assertThat(listing(store)).as(what).isEqualTo(listing(intact));
  }

  /** The output of list and versions, or their error. */
  private String listing(Path store) {
    try (Library library = Libraries.open(store, keys)) {
      StringBuilder text = new StringBuilder(library.list().toString());
      for (String name : images.keySet()) {
        text.append(library.versions(name));
      }
      return text.toString();
    } catch (IOException e) {
      return "failed: " + e.getMessage();
    }
  }

  /** Whether verify found damage, and the versions that it reports as unreadable. */
  private record Findings(boolean hasDamage, Set<String> versions) {}

  /** Runs verify, and asserts that any damage report names the file. */
  private Findings verify(Path store, String file, String what) throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      List<VerifyResult.Damage> damaged =
          library.verify(VerifyRequest.full(), Progress.none()).damaged();
      Set<String> versions = new TreeSet<>();
      damaged.forEach(damage -> versions.addAll(damage.versions()));
      if (!damaged.isEmpty()) {
        // the name of a deleted index file is unknown
        assertThat(damaged)
            .as(what)
            .anyMatch(damage ->
                (damage.file() + damage.what()).contains(file)
                    || (damage.file().equals("index") && file.startsWith("index/")));
      }
      return new Findings(!damaged.isEmpty(), versions);
    } catch (StoreException e) {
      assertThat(e.getMessage()).as(what).contains(Path.of(file).getFileName().toString());
      return new Findings(true, Set.of("disk@1", "noise@1", "resembling@1"));
    } catch (RuntimeException e) {
      throw new AssertionError(what, e);
    }
  }

  /** Returns null if the image round-trips. Otherwise asserts no output and returns the error. */
  private @Nullable String checkOutError(Path store, String name, Path image, String what)
      throws IOException {
    Path out = directory.resolve("out");
    try {
      Stored.checkOut(store, keys, name, out);
      assertThat(Files.mismatch(image, out)).as("%s: %s round-trips", what, name).isEqualTo(-1);
      Files.delete(out);
      return null;
    } catch (IOException e) {
      assertThat(out).as(what).doesNotExist();
      return String.valueOf(e.getMessage());
    } catch (RuntimeException e) {
      throw new AssertionError(what, e);
    }
  }

  @Test
  void commandsNameCorruptPackAndExitWithStatus3() throws IOException {
    Path pack = damagePackOfNoise();
    Cli cli = Cli.at(intact);
    Cli.Outcome verify = cli.run(withKey("verify", "--json"));
    assertThat(verify.status()).as(verify.err()).isEqualTo(3);
    assertThat(new String(verify.out(), StandardCharsets.UTF_8))
        .contains(pack.getFileName().toString())
        .contains("noise@1")
        .doesNotContain("disk@1");
    Path out = directory.resolve("out");
    Cli.Outcome checkOut = cli.run(withKey("checkout", "noise", out));
    assertThat(checkOut.status()).as(checkOut.err()).isEqualTo(3);
    assertThat(checkOut.err()).contains(pack.getFileName().toString());
    assertThat(out).doesNotExist();
    Stored.assertContentEquals(intact, keys, "disk", images.getOrDefault("disk", intact));
  }

  /** As {@code repair --help} promises, even if the version field itself is corrupt. */
  @Test
  void repairRestoresSettingsOfAnUnknownVersion() throws IOException {
    new Damage("the version flipped", 8, 1).apply(intact.resolve("settings"));
    Cli cli = Cli.at(intact);
    Cli.Outcome checkOut = cli.run(withKey("checkout", "noise", directory.resolve("out")));
    assertThat(checkOut.status()).isZero();
    assertThat(checkOut.err()).contains("settings is damaged").contains("intarsia repair");
    Path file = images.getOrDefault("noise", intact);
    Cli.Outcome checkIn = cli.run(withKey("checkin", file, "again"));
    assertThat(checkIn.status()).isEqualTo(3);
    assertThat(checkIn.err()).contains("settings is damaged");
    cli.good(withKey("repair"));
    Stored.assertSound(intact, keys);
    Stored.assertContentEquals(intact, keys, "noise", images.getOrDefault("noise", intact));
  }

  /** Covers each way to lose the table of contents, and each way an encrypted file can end. */
  @Test
  void truncatedPackIsReportedAndRepaired() throws IOException {
    Path pack = dataPackOf(images.getOrDefault("noise", intact));
    Path copy = directory.resolve("copy");
    Tool.run("cp", "-a", intact, copy);
    int size = (int) Files.size(pack);
    for (int length : List.of(0, 31, 63, 64, 79, 80, 64 + (16 << 10) + 16 + 5, size / 2)) {
      Damage damage = new Damage("cut to " + length, length, -1);
      damage.apply(pack);
      String name = intact.relativize(pack).toString();
      assertThat(findDamage(intact))
          .as(damage.words)
          .anyMatch(found -> found.file().equals(name) && found.versions().contains("noise@1"))
          .allMatch(found -> found.file().equals(name) && !found.versions().contains("disk@1"));
      try (Library library = Libraries.open(intact, keys)) {
        assertThat(library.repair(List.of(copy), keys, Progress.none()).damaged())
            .as(damage.words)
            .isEmpty();
      }
      Stored.assertContentEquals(intact, keys, "noise", images.getOrDefault("noise", intact));
      // no damage may remain, even in unreferenced data
      Stored.assertSound(intact, keys);
      Cli.at(intact).good(withKey("gc"));
      Tool.run("rm", "-rf", intact);
      Tool.run("cp", "-a", copy, intact);
    }
  }

  /** Damage marks are only a cache: the next verification finds the same damage again. */
  @Test
  void verifyRewritesCorruptDamageMarks() throws IOException {
    damagePackOfNoise();
    List<VerifyResult.Damage> first = findDamage(intact);
    assertThat(first).isNotEmpty();
    Path marks = intact.resolve(DamageMarks.KEY);
    byte[] before = Files.readAllBytes(marks);
    for (Damage damage : Sample.of(3, damages(before.length, Sample.random(SEED)))) {
      damage.apply(marks);
      assertThat(listing(intact)).as(damage.words).contains("noise").doesNotContain("failed");
      assertThat(findDamage(intact)).as(damage.words).isEqualTo(first);
      assertThat(marks).as(damage.words).hasSize(before.length);
      assertThat(findDamage(intact)).as(damage.words).isEqualTo(first);
    }
  }

  private List<VerifyResult.Damage> findDamage(Path store) throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      return library.verify(VerifyRequest.full(), Progress.none()).damaged();
    }
  }

  private Path damagePackOfNoise() throws IOException {
    Path pack = dataPackOf(images.getOrDefault("noise", intact));
    byte[] bytes = Files.readAllBytes(pack);
    bytes[bytes.length / 3] ^= 1;
    Files.write(pack, bytes);
    Files.deleteIfExists(
        Path.of(pack.toString().replace("/packs/", "/heal/").replace(".pack", ".heal")));
    return pack;
  }

  /** The image is incompressible, so its pack is at least as large. */
  private Path dataPackOf(Path image) throws IOException {
    try (Stream<Path> packs = Files.walk(intact.resolve("packs"))) {
      for (Path pack : (Iterable<Path>) packs.filter(Files::isRegularFile)::iterator) {
        long size = Files.size(pack);
        if (size >= Files.size(image) && size < Files.size(image) + 20_000) {
          return pack;
        }
      }
    }
    throw new AssertionError("no pack is as large as " + image);
  }

  @Test
  void lostIndexAndCatalogAreRebuilt() throws IOException {
    Tool.script(intact, "rm -f index/* catalog*.db*");
    Cli cli = Cli.at(intact);
    cli.good(withKey("rebuild", "index"));
    cli.good(withKey("rebuild", "catalog"));
    JsonNode list = cli.json(withKey("list"));
    assertThat(list).hasSize(3);
    for (Map.Entry<String, Path> image : images.entrySet()) {
      Stored.assertContentEquals(intact, keys, image.getKey(), image.getValue());
    }
    Stored.assertSound(intact, keys);
  }
}
