package io.intarsia.backup.restore;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.ForeignDisks;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Collects what the rollback of a whole VM leaves as it is. */
record RollbackGaps(String vm, List<Gap> all, Consumer<String> notices) {
  void add(String name, String reason) {
    all.add(Gap.of(GapKind.ROLLBACK, vm, null, name, reason));
  }

  /**
   * Adds the writable disks of the VM and of the backup that are not written.
   *
   * @param domain the VM's current definition
   */
  void addDisks(Xml domain, StoredMachine backup, Set<String> written) throws IOException {
    Xml before = Xml.parse(backup.definition());
    List<String> stored = backup.disks().stream().map(StoredMachine.Disk::target).toList();
    Set<String> names = new LinkedHashSet<>(stored);
    if (PendingRollback.of(before) == null) { // a safety backup has all that its rollback changed
      names.addAll(targets(domain, _ -> true));
      names.addAll(ForeignDisks.of(domain).keySet());
    }
    names.removeAll(written);
    List<String> writable = new ArrayList<>(ForeignDisks.of(domain).keySet());
    writable.addAll(targets(domain, RollbackGaps::isWritable));
    targets(before, RollbackGaps::isWritable).stream()
        .filter(stored::contains)
        .forEach(writable::add);
    for (String name : names) {
      String reason =
          name
              + " is not restored: "
              + (stored.contains(name)
                  ? "it is read-only, shareable or missing from the VM"
                  : "it is not in the backup");
      if (writable.contains(name)) {
        add(name, reason);
      } else {
        notices.accept(reason);
      }
    }
  }

  /** A kernel on the host may belong to a package or to other VMs, so it is never overwritten. */
  void addBootFiles(Xml domain, StoredBootFiles files, ImageReference version) throws IOException {
    for (String name : files.differingIn(domain)) {
      add(
          name,
          "the VM's %s %s is not restored, and differs from %s:attachments:/%1$s, which 'intarsia cat' prints"
              .formatted(name, domain.text("os/" + name), version));
    }
  }

  private static boolean isWritable(Xml disk) {
    return disk.first("readonly") == null;
  }

  private static List<String> targets(Xml domain, Predicate<Xml> test) {
    return domain.all("devices/disk").stream()
        .filter(disk -> disk.get("device").matches("disk|lun") && test.test(disk))
        .map(disk -> disk.get("target", "dev"))
        .toList();
  }
}
