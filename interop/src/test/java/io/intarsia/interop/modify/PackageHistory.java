package io.intarsia.interop.modify;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.random.RandomGenerator;

/** The state of one package in the old base, the image and the new base. */
record PackageHistory(Kind kind, String name, Build common, Build ours, Build theirs) {
  private static final int PER_KIND = 6;

  enum Kind {
    /** The new base adds {@code wants-NAME}, which only recommends it. */
    PLAIN,
    /** The image holds or excludes it. */
    HELD,
    /** The new base adds {@code needs-NAME}, which requires at least the new base's version. */
    NEEDED,
    /** Like {@code NEEDED}. With RPM, the builds belong to two streams of a module. */
    MODULAR,
    /** The image also has it for a foreign architecture. */
    MULTIARCH,
    /** The new base replaces it with {@code new-NAME}. */
    RENAMED,
    /** One version of the kernel. */
    KERNEL
  }

  enum Build {
    NONE("none", 0),
    OLD("1.9-1", 1),
    CURRENT("1.10-1", 2),
    OTHER_VENDOR("1.10-1", 2),
    NEW("2-1", 3),
    EPOCH("1:0.5-1", 4);

    final String version;
    final int rank;

    Build(String version, int rank) {
      this.version = version;
      this.rank = rank;
    }

    String stream() {
      return this == OLD || this == NEW ? "odd" : "even";
    }
  }

  static List<PackageHistory> random(long seed) {
    RandomGenerator random = new Random(seed);
    List<PackageHistory> all = new ArrayList<>();
    for (int i = 0; i < PER_KIND; i++) {
      for (Kind kind : List.of(Kind.PLAIN, Kind.HELD, Kind.NEEDED, Kind.MODULAR)) {
        Build common = random.nextInt(6) == 0 ? Build.NONE : Build.CURRENT;
        all.add(of(kind, i, common, change(common, random), change(common, random)));
      }
    }
    for (int i = 0; i < 3; i++) {
      Build ours = random.nextBoolean() ? Build.NONE : change(Build.CURRENT, random);
      all.add(of(Kind.RENAMED, i, Build.CURRENT, ours, Build.NONE));
    }
    Build library = random.nextBoolean() ? Build.CURRENT : Build.NEW;
    all.add(of(Kind.MULTIARCH, 0, Build.CURRENT, Build.CURRENT, library));

    // The image's oldest kernel is the one that dnf's limit of three would remove.
    all.add(kernel(0, Build.NONE, Build.CURRENT, Build.NONE));
    all.add(kernel(1, Build.CURRENT, maybe(random), maybe(random)));
    all.add(kernel(2, Build.CURRENT, Build.CURRENT, Build.CURRENT));
    all.add(kernel(3, Build.NONE, maybe(random), maybe(random)));
    all.add(kernel(4, Build.NONE, Build.NONE, Build.CURRENT));
    return all;
  }

  private static PackageHistory of(Kind kind, int number, Build common, Build ours, Build theirs) {
    String name = kind.name().toLowerCase(Locale.ROOT) + number;
    return new PackageHistory(kind, name, common, ours, theirs);
  }

  private static PackageHistory kernel(int version, Build common, Build ours, Build theirs) {
    return of(Kind.KERNEL, version, common, ours, theirs);
  }

  private static Build change(Build build, RandomGenerator random) {
    return random.nextInt(4) == 0 ? build : Build.values()[random.nextInt(Build.values().length)];
  }

  private static Build maybe(RandomGenerator random) {
    return random.nextBoolean() ? Build.CURRENT : Build.NONE;
  }

  boolean isHeld() {
    return kind == Kind.HELD && ours != Build.NONE;
  }

  boolean isNeeded() {
    return (kind == Kind.NEEDED || kind == Kind.MODULAR) && theirs != Build.NONE;
  }

  /** Whether the image chose a stream other than that of the old base. */
  boolean hasOwnStream() {
    return kind == Kind.MODULAR
        && ours != Build.NONE
        && (common == Build.NONE || !ours.stream().equals(common.stream()));
  }

  /** Whether a result keeps the image's choice. A newer version includes an upgrade. */
  boolean isKeptBy(Build result) {
    return result == ours || (ours.rank > common.rank && result.rank > ours.rank);
  }
}
