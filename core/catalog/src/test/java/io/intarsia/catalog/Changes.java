package io.intarsia.catalog;

import io.intarsia.catalog.CatalogChange.AccessChanged;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.ImageDescribed;
import io.intarsia.catalog.CatalogChange.ImageLabeled;
import io.intarsia.catalog.CatalogChange.ImageLocked;
import io.intarsia.catalog.CatalogChange.ImageRenamed;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveDiscarded;
import io.intarsia.catalog.CatalogChange.OwnerChanged;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.CatalogChange.VersionRemoved;
import io.intarsia.catalog.CatalogChange.VersionReplaced;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Generates random sequences of valid changes from a model that is independent of the catalog. */
public final class Changes {
  public static final Instant START = Instant.parse("2026-01-02T03:04:05.678Z");

  private final RandomGenerator random;
  private final List<ModelImage> images = new ArrayList<>();
  private final List<Long> live = new ArrayList<>();
  private int changeCount;

  /** An image of the model: its name and, for each version, whether it is present. */
  private static final class ModelImage {
    String name;
    final List<Boolean> present = new ArrayList<>();

    ModelImage(String name) {
      this.name = name;
    }
  }

  public Changes(RandomGenerator random) {
    this.random = random;
  }

  public static VersionAdded added(long imageId, long number, String name) {
    return new VersionAdded(
        new VersionId(imageId, number),
        name,
        "alice",
        fingerprint(imageId * 1000 + number),
        START.plusSeconds(number),
        null,
        null,
        new VersionSizes(100, 90, 80, 5, 4, 60),
        "raw",
        List.of(),
        List.of());
  }

  /** A dummy record payload; the catalog does not parse it. */
  public static byte[] payload(long recordNumber) {
    byte[] payload = new byte[(int) (20 + recordNumber % 7)];
    new Random(recordNumber).nextBytes(payload);
    return payload;
  }

  /** The author of a record; every fourth record has none. */
  public static @Nullable RecordAuthor author(long recordNumber) {
    return recordNumber % 4 == 0
        ? null
        : new RecordAuthor("author-" + recordNumber % 3, START.plusSeconds(recordNumber));
  }

  public static byte[] fingerprint(long value) {
    byte[] bytes = new byte[32];
    for (int i = 0; i < 8; i++) {
      bytes[i] = (byte) (value >>> (8 * i));
    }
    bytes[31] = 1;
    return bytes;
  }

  /** All rows that come from records. */
  public static List<String> dump(Catalog catalog) throws CatalogException {
    List<String> rows = new ArrayList<>();
    catalog.dump(rows::add);
    return rows;
  }

  public List<CatalogChange> next(int count) {
    List<CatalogChange> changes = new ArrayList<>();
    while (changes.size() < count) {
      changes.add(next());
    }
    return changes;
  }

  private CatalogChange next() {
    changeCount++;
    if (random.nextInt(8) == 0) {
      return live();
    }
    if (images.isEmpty() || random.nextInt(4) == 0) {
      images.add(new ModelImage("image-" + changeCount));
      return add(images.size());
    }
    long imageId = 1L + random.nextInt(images.size());
    if (random.nextInt(5) == 0) {
      return detailsChange(imageId);
    }
    ModelImage image = images.get((int) imageId - 1);
    long number = 1L + random.nextInt(image.present.size());
    boolean present = image.present.get((int) number - 1);
    VersionId id = new VersionId(imageId, number);
    return switch (random.nextInt(present ? 8 : 6)) {
      case 0 -> {
        image.name = "renamed-" + changeCount;
        yield new ImageRenamed(imageId, image.name);
      }
      case 1 -> new ImageLocked(imageId, random.nextBoolean(), null);
      case 2 -> DefaultSet.of(imageId, null);
      case 3, 4, 5 -> add(imageId);
      case 6 -> random.nextBoolean() ? remove(id) : DefaultSet.of(imageId, number);
      default -> new VersionReplaced(id, fingerprint(-changeCount), sizes(), fileSystems());
    };
  }

  /** A change to an image's access list, owner, description, labels or lock. */
  private CatalogChange detailsChange(long imageId) {
    @Nullable String text = random.nextInt(3) == 0 ? null : "said\t" + changeCount;
    return switch (random.nextInt(5)) {
      case 0 -> new AccessChanged(imageId, List.of(grant(), new AccessGrant("@all", null)));
      case 1 -> new OwnerChanged(imageId, "owner-" + random.nextInt(3));
      case 2 -> new ImageDescribed(imageId, text);
      case 3 -> new ImageLabeled(imageId, List.of(new ImageLabel("k" + random.nextInt(3), text)));
      default ->
          new ImageLocked(
              imageId, true, new ImageLock("holder", text, random.nextBoolean(), START));
    };
  }

  private AccessGrant grant() {
    AccessRight[] rights = AccessRight.values();
    int right = random.nextInt(rights.length + 1);
    return new AccessGrant(
        "user-" + random.nextInt(3), right == rights.length ? null : rights[right]);
  }

  /** Creates an empty live image or discards one. */
  private CatalogChange live() {
    if (!live.isEmpty() && random.nextBoolean()) {
      return new LiveDiscarded(live.remove(random.nextInt(live.size())));
    }
    live.add((long) changeCount); // the number of its record
    return new LiveCreated(
        "live-" + changeCount, "owner", START, random.nextLong(1L << 44), new byte[0], null, null);
  }

  private VersionRemoved remove(VersionId id) {
    images.get((int) id.imageId() - 1).present.set((int) id.number() - 1, false);
    return new VersionRemoved(id, START.plusSeconds(changeCount));
  }

  private VersionAdded add(long imageId) {
    ModelImage image = images.get((int) imageId - 1);
    VersionId derived = null;
    if (random.nextBoolean() && !images.getFirst().present.isEmpty()) {
      derived = new VersionId(1, 1 + random.nextInt(images.getFirst().present.size()));
    }
    image.present.add(true);
    return new VersionAdded(
        new VersionId(imageId, image.present.size()),
        image.name,
        "owner-" + random.nextInt(3),
        fingerprint(changeCount),
        START.plusMillis(random.nextInt(1_000_000)),
        random.nextBoolean() ? null : "told\tin\\two\nlines \u00e9 \ud83c\udf0d " + changeCount,
        derived,
        sizes(),
        random.nextBoolean() ? "raw" : "qcow2",
        fileSystems(),
        random.nextBoolean() ? List.of() : List.of(grant()));
  }

  private VersionSizes sizes() {
    return new VersionSizes(
        random.nextLong(1L << 40),
        random.nextLong(1L << 40),
        random.nextLong(1L << 30),
        random.nextLong(1L << 30),
        random.nextLong(1L << 20),
        random.nextLong(1L << 30));
  }

  private List<VersionFileSystem> fileSystems() {
    List<VersionFileSystem> fileSystems = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      fileSystems.add(
          new VersionFileSystem(
              random.nextInt(2),
              "p" + i,
              "ext4",
              random.nextInt(5) == 0 ? null : "uuid-" + random.nextInt(20),
              random.nextInt(100_000)));
    }
    return fileSystems;
  }
}
