package io.intarsia.library.guest;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Orders mounts as systemd does: each after those that hold its mount point and its source. */
public final class MountOrder {
  private final List<Fstab.Line> lines;
  private final Set<Fstab.Line> seen = new HashSet<>();
  private final List<Fstab.Line> ordered = new ArrayList<>();

  private MountOrder(List<Fstab.Line> lines) {
    this.lines = lines;
  }

  /** Of the entries that the guest mounts at boot, those below the root that show stored files. */
  public static List<Fstab.Line> atBoot(List<Fstab.Line> all) {
    return of(
        all.stream()
            .filter(line -> line.isAutomatic() && !line.isVirtual())
            .filter(line -> !line.directory().equals("/"))
            .toList());
  }

  static List<Fstab.Line> of(List<Fstab.Line> lines) {
    MountOrder order = new MountOrder(lines);
    lines.forEach(order::add);
    return order.ordered;
  }

  private void add(Fstab.Line line) {
    if (seen.add(line)) {
      for (Fstab.Line other : lines) {
        String point = other.directory() + "/";
        if (line.directory().startsWith(point)
            || (line.isBind() && (line.device() + "/").startsWith(point))
            || (line.isRecursiveBind() && point.startsWith(line.device() + "/"))) {
          add(other);
        }
      }
      ordered.add(line);
    }
  }
}
