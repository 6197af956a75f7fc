package io.intarsia.library.maintenance;

import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.maintenance.VerifyResult.Kind;
import io.intarsia.library.workspace.Hold;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreFile;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.index.Index;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.verify.StoreVerifyResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports which parts of which versions each damage affects. */
final class DamageReport {
  /** The maximum number of entries for damaged files. */
  private static final int MAX_FILES = 100_000;

  private static final String INDEX = "index";

  private final StoreVerifyResult checked;
  private final CatalogCheck.@Nullable Problem catalogProblem;
  private final List<Damage> damaged = new ArrayList<>();
  private final Set<PackId> packs = new HashSet<>();
  private AffectedVersions.@Nullable Loss loss;
  private boolean lacksIndex;
  private int files;
  private long leftOut;

  /** Takes the problem with the catalog or its records, if any. */
  DamageReport(StoreVerifyResult checked, CatalogCheck.@Nullable Problem catalogProblem) {
    this.checked = checked;
    this.catalogProblem = catalogProblem;
  }

  List<Damage> damaged() {
    return damaged;
  }

  /** The number of damaged items that are not listed. */
  long leftOut() {
    return leftOut;
  }

  DamageMarks marks() {
    return new DamageMarks(packs, loss == null ? Map.of() : loss.versions());
  }

  void describe(AffectedVersions affected) throws IOException {
    loss = loss(affected);
    Set<Fingerprint> reported = new HashSet<>();
    for (var damage : checked.damaged()) {
      PackId pack = PackLayout.id(damage.file());
      boolean isNeeded = pack != null && loss != null && addLost(damage, pack, loss, reported);
      if (damage.isLeftBehind() && loss != null && !isNeeded) {
        continue;
      }
      if (pack != null) {
        packs.add(pack);
      }
      if (!isNeeded) {
        addFile(damage.file(), damage.what(), kind(damage.file()), pack, affected);
      }
    }
    if (loss != null) {
      addMissing(loss.walk().lostObjects(), true, loss.locations(), reported);
      addMissing(loss.walk().lostChunks(), false, loss.locations(), reported);
      for (DamagedException file : affected.checkServiceFiles(checked.lacksRecordCopies())) {
        addFile(file.file(), file.what(), Kind.PACK, null, affected);
      }
    }
    for (long lost : affected.unacceptedLosses()) {
      addFile(RecordFile.key(lost), Hold.DAMAGE, Kind.RECORD, null, affected);
    }
    if (catalogProblem != null && !isReported(catalogProblem.file())) {
      Kind kind = kind(catalogProblem.file());
      addFile(
          catalogProblem.file(),
          catalogProblem.what(),
          kind == Kind.PACK ? Kind.CATALOG : kind,
          null,
          affected);
    }
  }

  /** Null if no version is readable, because the store or its index cannot be opened. */
  private AffectedVersions.@Nullable Loss loss(AffectedVersions affected) throws IOException {
    try {
      return affected.loss(checked.damaged());
    } catch (DamagedException e) {
      lacksIndex = Index.isDamaged(e);
      if (lacksIndex && !isReported(e.file())) { // only lookups reveal a missing segment
        addFile(e.file(), e.what(), Kind.INDEX, null, affected);
      }
      return null;
    } catch (StoreException e) {
      return null;
    }
  }

  /**
   * Adds one entry for each lost chunk and object that a version needs; false if there are none.
   */
  private boolean addLost(
      StoreVerifyResult.Damage damage,
      PackId pack,
      AffectedVersions.Loss found,
      Set<Fingerprint> reported) {
    boolean any = false;
    for (Fingerprint lost : damage.lost()) {
      boolean object = found.walk().lostObjects().contains(lost);
      if (object || found.walk().lostChunks().contains(lost)) {
        any = true;
        if (reported.add(lost)) {
          addLost(damage.file(), damage.what(), object, pack, lost, found.locations());
        }
      }
    }
    return any;
  }

  private boolean isReported(String file) {
    return checked.damaged().stream().anyMatch(known -> known.file().equals(file));
  }

  /** Adds the needed data that is in no pack, not even a damaged one. */
  private void addMissing(
      Set<Fingerprint> missing,
      boolean objects,
      LocationCollector touches,
      Set<Fingerprint> reported) {
    List<Fingerprint> ordered = new ArrayList<>(missing);
    ordered.sort(null);
    for (Fingerprint lost : ordered) {
      if (reported.add(lost)) {
        String what = (objects ? "an object" : "a chunk") + " is missing from all packs";
        addLost("packs", what, objects, null, lost, touches);
      }
    }
  }

  private void addLost(
      String file,
      String what,
      boolean object,
      @Nullable PackId pack,
      Fingerprint lost,
      LocationCollector touches) {
    if (!touches.isListed(lost)) {
      leftOut++;
      return;
    }
    damaged.add(
        new Damage(
            file,
            what,
            object ? Kind.OBJECT : Kind.CHUNK,
            pack == null ? null : pack.toString(),
            lost.toHex(),
            touches.versions(lost),
            touches.touches(lost),
            touches.leftOut(lost)));
  }

  /**
   * Adds a damaged file that affects no version or that can be rebuilt, such as the index. If the
   * store cannot be opened, all versions are affected.
   */
  private void addFile(
      String file, String what, Kind kind, @Nullable PackId pack, AffectedVersions affected)
      throws IOException {
    if (files == MAX_FILES) {
      leftOut++;
      return;
    }
    files++;
    List<String> versions = List.of();
    if (loss == null && (pack != null || !lacksIndex)) {
      versions = affected.all();
    } else if (kind == Kind.RECORD) {
      versions = affected.lostWithRecord(RecordFile.number(file));
    }
    damaged.add(
        new Damage(
            file, what, kind, pack == null ? null : pack.toString(), null, versions, List.of(), 0));
  }

  private static Kind kind(String file) {
    if (file.startsWith(RecordFile.PREFIX)) {
      return Kind.RECORD;
    }
    if (file.startsWith(INDEX)) {
      return Kind.INDEX;
    }
    return switch (StoreFile.of(file)) {
      case HEADER -> Kind.HEADER;
      case SETTINGS -> Kind.SETTINGS;
      case CONDEMNED -> Kind.CONDEMNED;
      case KEYS -> Kind.KEYS;
      case null, default -> Kind.PACK;
    };
  }
}
