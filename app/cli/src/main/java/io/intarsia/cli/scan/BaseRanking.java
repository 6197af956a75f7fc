package io.intarsia.cli.scan;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Base images, by the number of findings that an update and a rebase would fix in derived images.
 */
final class BaseRanking {
  private final Map<String, Base> bases = new TreeMap<>();

  private static final class Base {
    final Set<ImageReference> versions =
        new TreeSet<>(Comparator.comparing(each -> Objects.requireNonNull(each.version())));
    final BitSet images = new BitSet();
    long inherited;
    long fixedByRebase;
    long fixedByUpdate;

    String name() {
      return versions.iterator().next().name();
    }
  }

  /**
   * @param isDefaultOnly whether to leave out other versions, which nobody would rebase
   */
  BaseRanking(AdvisoryReport report, boolean isDefaultOnly) {
    BitSet counted = new BitSet();
    for (int i = 0; i < report.versions.size(); i++) {
      counted.set(i, !isDefaultOnly || report.versions.get(i).isDefault());
    }
    for (Finding finding : report.reported) {
      finding.origins.forEach((origin, all) -> {
        BitSet images = (BitSet) all.clone();
        images.and(counted);
        if (!images.isEmpty()) {
          add(finding, origin, images);
        }
      });
    }
  }

  private void add(Finding finding, Origin origin, BitSet images) {
    Base base = bases.computeIfAbsent(origin.base().name(), _ -> new Base());
    base.versions.add(origin.base());
    base.images.or(images);
    base.inherited += images.cardinality();
    if (origin.fixedIn() != null) {
      base.fixedByRebase += images.cardinality();
    } else if (finding.isFixable()) {
      base.fixedByUpdate += images.cardinality();
    }
  }

  boolean isEmpty() {
    return bases.isEmpty();
  }

  void print(TextOutput text) throws IOException {
    List<Base> ranked =
        bases.values().stream()
            .sorted(Comparator.comparingLong(base -> -(base.fixedByRebase + base.fixedByUpdate)))
            .toList();
    new Columns<Base>()
        .left("BASE", base -> VersionNumbers.byImage(base.versions))
        .right("IMAGES", base -> base.images.cardinality())
        .right("INHERITED", base -> base.inherited)
        .right("REBASE FIXES", base -> base.fixedByRebase)
        .right("UPDATE FIXES", base -> base.fixedByUpdate)
        .leftIfAny("NEXT STEP", BaseRanking::nextStep, ranked)
        .printFirstRows(text, ranked);
  }

  /** Unlike {@code --onto}, {@code --derived-from} keeps the images in between as bases. */
  private static String nextStep(Base base) {
    if (base.fixedByUpdate > 0) {
      return "update " + base.name() + ", then rebase";
    }
    return base.fixedByRebase > 0 ? "intarsia rebase --derived-from " + base.name() : "";
  }
}
