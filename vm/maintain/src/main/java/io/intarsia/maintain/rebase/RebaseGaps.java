package io.intarsia.maintain.rebase;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.ExcludedPackages;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageConflict;
import io.intarsia.maintain.rebase.packages.PackageUpgrade;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Collects the changes of the base that a rebase leaves out, and that the user does not hold. */
final class RebaseGaps {
  private final String image;
  private final RebaseRequest request;
  private final Map<String, Gap> byName = new LinkedHashMap<>();

  RebaseGaps(String image, RebaseRequest request) {
    this.image = image;
    this.request = request;
  }

  void addPath(String path, String reason) {
    add(GapKind.BASE_CHANGE, path, reason);
  }

  /** Only warns of the packages that the user has excluded. */
  void addPackages(
      PackageUpgrade upgrade,
      List<PackageChange> changes,
      ExcludedPackages excluded,
      Consumer<String> warnings)
      throws IOException {
    List<String> chosen = new ArrayList<>();
    for (String name : upgrade.keptBack(changes)) {
      if (excluded.contains(name) || upgrade.needsNoUpdate(name)) {
        chosen.add(name);
      } else {
        add(
            GapKind.KEPT_BACK,
            name,
            "the package manager kept back the base image's package " + name);
      }
    }
    if (!chosen.isEmpty()) {
      warnings.accept(
          "the image's pins, locks or excludes kept back these packages of the base image: "
              + String.join(", ", chosen));
    }
    for (PackageConflict each : upgrade.merges().keptWithoutHold(changes)) {
      if (!excluded.contains(each.name()) && !upgrade.needsNoUpdate(each.name())) {
        add(
            GapKind.KEPT_BACK,
            each.name(),
            "the image keeps its own choice of %s (%s) instead of the base image's (%s), without a hold"
                .formatted(
                    each.name(),
                    Objects.requireNonNullElse(each.ours(), "none"),
                    Objects.requireNonNullElse(each.theirs(), "none")));
      }
    }
  }

  private void add(GapKind kind, String name, String reason) {
    Gap gap = Gap.of(kind, image, null, name, reason);
    if (request.resolution() == Conflict.Resolution.OURS) {
      gap = gap.acceptedBy("--ours").asAccepted();
    } else if (request.resolution() == null) {
      gap = gap.acceptedBy("--ours");
    }
    byName.putIfAbsent(name, gap);
  }

  List<Gap> list() {
    return List.copyOf(byName.values());
  }
}
