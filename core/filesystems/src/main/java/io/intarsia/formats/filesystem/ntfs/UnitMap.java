package io.intarsia.formats.filesystem.ntfs;

/** The allocation of an attribute's compression units. */
final class UnitMap {
  private UnitMap() {}

  /** The number of consecutive allocated clusters from a VCN, up to {@code limit}. */
  static int allocated(Runs runs, long vcn, int limit) {
    long at = vcn;
    for (int run = runs.runOf(vcn); run < runs.count() && at < vcn + limit; run++) {
      if (runs.lcn(run) == Runs.SPARSE) {
        break;
      }
      at = Math.min(runs.end(run), vcn + limit);
    }
    return (int) (at - vcn);
  }
}
