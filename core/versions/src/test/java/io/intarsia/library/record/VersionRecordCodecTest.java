package io.intarsia.library.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.LiveHost;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.fixture.Damage;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class VersionRecordCodecTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static VersionRecord random(Random random) {
    CatalogChange change =
        switch (random.nextInt(12)) {
          case 0 ->
              new CatalogChange.VersionAdded(
                  id(random),
                  text(random),
                  text(random),
                  Seeded.bytes(random, 32),
                  Instant.ofEpochMilli(random.nextLong(1L << 47)),
                  optional(random),
                  random.nextBoolean() ? null : id(random),
                  sizes(random),
                  text(random),
                  fileSystems(random),
                  random.nextBoolean() ? List.of() : grants(random));
          case 1 ->
              new CatalogChange.VersionReplaced(
                  id(random), Seeded.bytes(random, 32), sizes(random), fileSystems(random));
          case 2 ->
              new CatalogChange.VersionRemoved(
                  id(random), Instant.ofEpochMilli(random.nextLong(1L << 47)));
          case 3 -> new CatalogChange.ImageRenamed(1 + random.nextInt(99), text(random));
          case 4 ->
              CatalogChange.DefaultSet.of(
                  1 + random.nextInt(99), random.nextBoolean() ? null : 1L + random.nextInt(99));
          case 5 -> new CatalogChange.AccessChanged(1 + random.nextInt(99), grants(random));
          case 6 -> new CatalogChange.OwnerChanged(1 + random.nextInt(99), text(random));
          case 7 -> new CatalogChange.ImageDescribed(1 + random.nextInt(99), optional(random));
          case 8 ->
              new CatalogChange.ImageLabeled(
                  1 + random.nextInt(99), List.of(new ImageLabel(text(random), optional(random))));
          case 9 ->
              new CatalogChange.ImageLocked(
                  1 + random.nextInt(99),
                  true,
                  new ImageLock(
                      text(random), optional(random), random.nextBoolean(), time(random)));
          default ->
              new CatalogChange.ImageLocked(1 + random.nextInt(99), random.nextBoolean(), null);
        };
    List<Dropped> dropped = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      dropped.add(new Dropped(text(random), text(random), random.nextLong(Long.MAX_VALUE)));
    }
    return new VersionRecord(
        change,
        List.of(text(random), ""),
        List.of(text(random)),
        random.nextLong(Long.MAX_VALUE),
        dropped,
        random.nextBoolean() ? null : new RecordAuthor(text(random), time(random)),
        false,
        null,
        TaggedFields.NONE);
  }

  private static Instant time(Random random) {
    return Instant.ofEpochMilli(random.nextLong(1L << 47));
  }

  private static List<AccessGrant> grants(Random random) {
    return List.of(
        new AccessGrant(text(random), null),
        new AccessGrant(text(random), List.of(AccessRight.values()).get(random.nextInt(3))));
  }

  private static VersionId id(Random random) {
    return new VersionId(1 + random.nextLong(1L << 40), 1 + random.nextLong(1L << 40));
  }

  private static VersionSizes sizes(Random random) {
    return new VersionSizes(
        random.nextLong(Long.MAX_VALUE),
        random.nextInt(1000),
        random.nextLong(1L << 40),
        random.nextLong(1L << 40),
        random.nextLong(1L << 40),
        random.nextLong(1L << 40));
  }

  private static List<VersionFileSystem> fileSystems(Random random) {
    List<VersionFileSystem> fileSystems = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      fileSystems.add(
          new VersionFileSystem(i, "p" + i, "ext4", optional(random), random.nextInt(1 << 30)));
    }
    return fileSystems;
  }

  private static String text(Random random) {
    return new String(Character.toChars(0x61 + random.nextInt(9999))).repeat(random.nextInt(4) + 1);
  }

  private static @Nullable String optional(Random random) {
    return random.nextBoolean() ? null : text(random);
  }

  @Test
  void recordsRoundTrip() throws IOException {
    Random random = Seeded.random();
    for (int round = 0; round < 1000; round++) {
      VersionRecord record = random(random);
      byte[] encoded = VersionRecordCodec.encode(record);
      VersionRecord decoded = VersionRecordCodec.decode(encoded);
      assertThat(decoded.change().getClass()).isEqualTo(record.change().getClass());
      assertThat(VersionRecordCodec.encode(decoded)).isEqualTo(encoded);
      if (round < 30) {
        assertThat(decoded).usingRecursiveComparison().isEqualTo(record);
        Damage.survive(encoded, random, VersionRecordCodec::decode);
      }
    }
  }

  @Test
  void rejectsTrailingBytes() {
    byte[] encoded = VersionRecordCodec.encode(random(new Random(5)));
    assertThatThrownBy(() -> VersionRecordCodec.decode(Arrays.copyOf(encoded, encoded.length + 1)))
        .isInstanceOf(InvalidObjectException.class);
  }

  @Test
  void encodingIsStable() {
    VersionRecord renamed = VersionRecord.of(new CatalogChange.ImageRenamed(300, "web"));
    VersionRecord removed =
        new VersionRecord(
            new CatalogChange.VersionRemoved(new VersionId(1, 2), Instant.ofEpochMilli(128)),
            List.of("x"),
            List.of("n"),
            5,
            List.of(new Dropped("swap", "p2", 4)),
            null,
            false,
            null,
            TaggedFields.NONE);
    assertThat(HexFormat.of().formatHex(VersionRecordCodec.encode(renamed)))
        .isEqualTo("04" + "ac02" + "03776562" + "00" + "00" + "00" + "00");
    assertThat(HexFormat.of().formatHex(VersionRecordCodec.encode(removed)))
        .isEqualTo(
            "03"
                + "0102"
                + "8001"
                + "010178"
                + "01016e"
                + "05"
                + "01"
                + "0473776170"
                + "027032"
                + "04");
  }

  @Test
  void encodingOfImageMetadataChangesIsStable() {
    Instant time = Instant.ofEpochMilli(128);
    List<AccessGrant> grants =
        List.of(new AccessGrant("@a", AccessRight.ADMIN), new AccessGrant("b", null));
    RecordAuthor author = new RecordAuthor("me", time);
    assertThat(hex(new CatalogChange.AccessChanged(1, grants), author))
        .isEqualTo("00" + "026d65" + "8001" + "0b" + "01" + "02" + "02406103" + "016200");
    assertThat(hex(new CatalogChange.OwnerChanged(1, "a"), null)).isEqualTo("0c" + "01" + "0161");
    assertThat(hex(new CatalogChange.ImageDescribed(1, "a"), null))
        .isEqualTo("0d" + "01" + "010161");
    assertThat(hex(new CatalogChange.ImageLabeled(1, List.of(new ImageLabel("a", "b"))), null))
        .isEqualTo("0e" + "01" + "01" + "0161" + "010162");
    ImageLock lock = new ImageLock("a", null, true, time);
    assertThat(hex(new CatalogChange.ImageLocked(1, true, lock), null))
        .isEqualTo("0f" + "01" + "0161" + "00" + "01" + "8001");
  }

  /** The format version makes older releases reject the record. */
  @Test
  void keptFileRecordsUseANewerFormatVersion() throws StoreException {
    VersionRecord record = VersionRecord.of(new CatalogChange.ImageRenamed(1, "a"));
    VersionRecord withKeptFile =
        new VersionRecord(
            record.change(),
            List.of(),
            List.of(),
            0,
            List.of(),
            null,
            true,
            null,
            TaggedFields.NONE);
    byte[] encoded = VersionRecordCodec.encode(withKeptFile);
    assertThat(encoded).startsWith(16, 4);
    assertThat(VersionRecordCodec.version(encoded)).isEqualTo(RecordLog.FILE_VERSION);
    assertThat(VersionRecordCodec.decode(encoded)).isEqualTo(withKeptFile);
  }

  @Test
  void taggedFieldsPrecedeAPayloadOfAnEarlierFormat() throws StoreException {
    RecordField<String> color = new RecordField<>("c", String.class, false);
    VersionRecord plain = VersionRecord.of(new CatalogChange.ImageRenamed(1, "a"));
    byte[] encoded = VersionRecordCodec.encode(plain.with(TaggedFields.NONE.with(color, "r")));
    assertThat(encoded).startsWith(39, 9, '{', '"', 'c', '"', ':', '"', 'r', '"', '}', 4);
    assertThat(VersionRecordCodec.version(encoded)).isEqualTo(15);
    assertThat(VersionRecordCodec.decode(encoded).fields().get(color)).isEqualTo("r");
    assertThat(plain.fields().get(color)).isNull();
  }

  @Test
  void theValueOfAFieldMayGainKeys() throws StoreException {
    TaggedFields later =
        new TaggedFields("{\"d\":{\"what\":\"a\",\"where\":\"b\",\"bytes\":1,\"new\":[]}}");
    assertThat(later.get(new RecordField<>("d", Dropped.class, false)))
        .isEqualTo(new Dropped("a", "b", 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "{", "{} {}", "{\"a\":}", " "})
  void rejectsFieldsThatAreNoJsonObject(String json) {
    VersionRecord record = VersionRecord.of(new CatalogChange.ImageRenamed(1, "a"));
    byte[] encoded = VersionRecordCodec.encode(record.with(new TaggedFields(json)));
    assertThatThrownBy(() -> VersionRecordCodec.decode(encoded))
        .isInstanceOf(InvalidObjectException.class);
  }

  @Test
  void theTrustPrecedesAPayloadOfAnEarlierFormat() throws StoreException {
    var change = new CatalogChange.ImageRenamed(1, "a");
    var record =
        new VersionRecord(
            change,
            List.of(),
            List.of(),
            0,
            List.of(),
            null,
            true,
            VersionTrust.ofUser("b"),
            TaggedFields.NONE);
    byte[] encoded = VersionRecordCodec.encode(record);
    assertThat(encoded).startsWith(33, 4, 'U', 'S', 'E', 'R', 1, 'b', 16, 4);
    assertThat(VersionRecordCodec.version(encoded)).isEqualTo(12);
    assertThat(VersionRecordCodec.decode(encoded)).isEqualTo(record);
  }

  /** The format version makes older releases reject these records. */
  @Test
  void hostRecordsUseANewerFormatVersion() throws StoreException {
    LiveHost host = new LiveHost("f", "a");
    Instant time = Instant.ofEpochMilli(128);
    assertThat(hostHex(new CatalogChange.LiveTakenOver(1, "b", new byte[0], host)))
        .isEqualTo("11" + "13" + "01" + "0162" + "00" + "0166" + "0161");
    assertThat(hostHex(new CatalogChange.LiveCreated("b", "c", time, 2, new byte[0], null, host)))
        .isEqualTo("11" + "12" + "0162" + "0163" + "8001" + "02" + "00" + "00" + "0166" + "0161");
  }

  @Test
  void localDurabilityUsesANewerFormatVersion() throws StoreException {
    var created =
        new CatalogChange.LiveCreated(
            "b",
            "c",
            Instant.ofEpochMilli(128),
            2,
            new byte[0],
            null,
            new LiveHost("f", "a"),
            true);
    assertThat(hex(RecordLog.JOURNAL_VERSION, created))
        .isEqualTo("24" + "25" + "0162" + "0163" + "8001" + "02" + "00" + "00" + "0166" + "0161");
  }

  @Test
  void groupsAndSizesUseANewerFormatVersion() throws StoreException {
    int version = RecordLog.GROUP_VERSION;
    assertThat(hex(version, new CatalogChange.LiveGrouped(List.of(5L, 128L))))
        .isEqualTo("1e" + "1f" + "02" + "05" + "8001");
    assertThat(hex(version, new CatalogChange.LiveResized(5, 128)))
        .isEqualTo("1e" + "20" + "05" + "8001");
  }

  private static String hostHex(CatalogChange change) throws StoreException {
    return hex(RecordLog.HOST_VERSION, change);
  }

  private static String hex(int version, CatalogChange change) throws StoreException {
    byte[] encoded = VersionRecordCodec.encode(VersionRecord.of(change));
    assertThat(VersionRecordCodec.version(encoded)).isEqualTo(version);
    assertThat(VersionRecordCodec.decode(encoded).change())
        .usingRecursiveComparison()
        .isEqualTo(change);
    return HexFormat.of().formatHex(encoded, 0, encoded.length - 4);
  }

  /** Returns the encoding without the four fields that only check-ins set. */
  private static String hex(CatalogChange change, @Nullable RecordAuthor author) {
    VersionRecord record = VersionRecord.of(change);
    byte[] encoded = VersionRecordCodec.encode(author == null ? record : record.by(author));
    assertThat(VersionRecordCodec.version(encoded)).isEqualTo(RecordLog.AUTHORED_VERSION);
    assertThat(encoded).endsWith(0, 0, 0, 0);
    return HexFormat.of().formatHex(encoded, 0, encoded.length - 4);
  }

  static Stream<byte[]> records() {
    Random random = new Random(1);
    return Stream.generate(() -> VersionRecordCodec.encode(random(random))).limit(30);
  }

  @MethodSource("records")
  @FuzzTest(maxDuration = "3h")
  void anyBytes(byte[] bytes) throws IOException {
    INPUTS.parsed(Damage.decode(bytes, VersionRecordCodec::decode));
  }
}
