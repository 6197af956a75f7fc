package io.intarsia.command.report;

import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.maintenance.DamagedLayers;
import io.intarsia.library.maintenance.OutdatedLiveImages;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.maintenance.VerifyResult.Kind;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.workspace.Hold;
import io.intarsia.store.ServicePaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

public final class VerifyReport {
  public static final String LIVE_ADVICE =
      "run 'intarsia repair' on the host of each damaged live image, which 'intarsia live' shows";

  private VerifyReport() {}

  public static void text(TextOutput text, VerifyResult result) throws IOException {
    text.line(
        "checked "
            + Counts.text(result.checkedChunks(), "chunk", "chunks")
            + ", "
            + Sizes.text(result.checkedBytes()));
    if (result.readBytes() < result.dataBytes()) {
      text.line(coverage(result));
    }
    List<Damage> damaged = result.damaged();
    DamageText.text(text, damaged, result.damagedLeftOut());
    if (damaged.isEmpty()) {
      text.line("no damage found");
    } else {
      long count = damaged.size() + result.damagedLeftOut();
      text.line(Counts.text(count, "item", "items") + " damaged; " + advice(damaged));
    }
    if (result.healable() > 0) {
      text.line(
          Counts.text(result.healable(), "damaged pack", "damaged packs")
              + " can be repaired from parity; run 'intarsia repair'");
    }
    if (result.unprotected() > 0) {
      text.line(unprotected(result.unprotected()));
    }
    if (result.orphanedObjects() > 0) {
      text.line(
          "the bucket has %s (%s); 'intarsia gc' removes them after gc.keep-days, except those from release 0.6.0 or earlier"
              .formatted(
                  Counts.text(result.orphanedObjects(), "orphaned object", "orphaned objects"),
                  Sizes.text(result.orphanedBytes())));
    }
  }

  /** The warning about packs without parity. */
  public static String unprotected(long packs) {
    return Counts.text(packs, "pack has", "packs have")
        + " no usable parity data; run 'intarsia repair' to add it";
  }

  /** Whether damage is a record that has been declared lost, so that no repair can help. */
  public static boolean isHold(Damage damage) {
    return damage.what().equals(Hold.DAMAGE);
  }

  /** Whether another copy of the store could repair the damage. */
  public static boolean isInFiles(Damage damage) {
    return !isHold(damage)
        && !OutdatedLiveImages.includes(damage)
        && !DamagedLayers.includes(damage);
  }

  /** Suggests how to repair the damage. */
  private static String advice(List<Damage> damaged) {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    damaged.stream().filter(VerifyReport::isInFiles).map(Damage::kind).forEach(kinds::add);
    List<String> advice = new ArrayList<>();
    // In a mirror, the verification of one version names the pack but not its lost chunks.
    boolean packLostData =
        damaged.stream().allMatch(each -> each.kind() == Kind.PACK && !each.versions().isEmpty());
    if (packLostData || kinds.contains(Kind.CHUNK) || kinds.contains(Kind.OBJECT)) {
      advice.add(
          "run 'intarsia repair --from STORE|FILE' to restore the lost data from another copy");
    } else if (kinds.contains(Kind.RECORD)
        || damaged.stream()
            .anyMatch(each ->
                ServiceStore.isEssential(each.file()) || each.file().equals(ServicePaths.FOLDER))
        || damaged.stream().filter(each -> each.kind() == Kind.SETTINGS).count() > 1) {
      advice.add(
          "run 'intarsia repair' to rebuild the damaged files, with '--from BACKUP' if you have a"
              + " backup of this store");
    } else if (!kinds.isEmpty()) {
      advice.add("run 'intarsia repair' to rebuild the damaged files (no other copy is needed)");
    }
    if (kinds.contains(Kind.HEADER)) {
      advice.add(
          "if the header's spare copy, 'store.copy', is damaged too, restore the header from a"
              + " backup of this store");
    }
    if (damaged.stream().anyMatch(OutdatedLiveImages::includes)) {
      advice.add(LIVE_ADVICE);
    }
    if (damaged.stream().anyMatch(DamagedLayers::includes)) {
      advice.add(DamagedLayers.ADVICE);
    }
    if (damaged.stream().anyMatch(VerifyReport::isHold)) {
      advice.add(Hold.ADVICE);
    }
    return String.join("; then ", advice);
  }

  private static String coverage(VerifyResult result) {
    double percent = 100.0 * result.readBytes() / result.dataBytes();
    String read =
        String.format(Locale.ROOT, "%.1f", percent)
            + "% of the data was read, "
            + Sizes.text(result.readBytes())
            + " of "
            + Sizes.text(result.dataBytes());
    return result.skippedBytes() == 0
        ? read
        : read + "; " + Sizes.text(result.skippedBytes()) + " had already been verified";
  }
}
