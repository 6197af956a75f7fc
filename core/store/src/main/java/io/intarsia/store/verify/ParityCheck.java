package io.intarsia.store.verify;

import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.heal.PackParity;
import io.intarsia.store.heal.PackParity.Outcome;
import io.intarsia.store.heal.PackScan;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks the parity files, and which damaged packs they can repair. */
final class ParityCheck {
  private final BlobStore raw;
  private final PackScan scan;
  private final VerifyOptions options;
  private final Set<PackId> repairable = new HashSet<>();
  private final Set<PackId> unprotected = new HashSet<>();

  ParityCheck(BlobStore raw, PackScan scan, VerifyOptions options) {
    this.raw = raw;
    this.scan = scan;
    this.options = options;
  }

  /** Damaged packs that can be fully repaired from parity. */
  Set<PackId> repairable() {
    return repairable;
  }

  /** Intact packs whose parity is missing, damaged or outdated. */
  Set<PackId> unprotected() {
    return unprotected;
  }

  /** Checks the parity of a pack that has just been read, and is therefore still cached. */
  void check(PackId pack) throws IOException {
    for (String file : files(pack)) {
      if (!PackParity.isProtected(raw, file, options.percent() >= 100) && raw.exists(file)) {
        unprotected.add(pack);
      }
    }
  }

  /** Tries the parity of the damaged packs, once all packs have been checked. */
  void tryRepairs(Damages damages) throws IOException {
    for (Damages.Found found : damages.list()) {
      PackId pack = PackLayout.id(found.file());
      if (pack != null) {
        unprotected.remove(pack);
        tryRepair(pack);
      }
    }
  }

  private List<String> files(PackId pack) {
    return options.checksParity() ? scan.files(pack) : List.of();
  }

  private void tryRepair(PackId pack) throws IOException {
    for (String file : files(pack)) {
      try {
        if (PackParity.heal(raw, file, false) == Outcome.HEALED) {
          repairable.add(pack);
        }
      } catch (NoSuchFileException e) {
        // gone meanwhile
      }
    }
  }
}
