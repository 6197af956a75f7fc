package io.intarsia.maintain.rebase.packages;

import static io.intarsia.maintain.rebase.packages.PackageBuild.areSame;
import static io.intarsia.maintain.rebase.packages.PackageBuild.versionOf;

import io.intarsia.maintain.rebase.merge.Conflict.Resolution;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The three-way merge of one package, for any package manager. Each build is null if that side does
 * not have the package.
 *
 * @param common the old base's build
 * @param ours the image's build
 * @param theirs the new base's build
 * @param order compares versions
 * @param preference the side that the user wants to win conflicts, if any
 */
public record PackageMerge(
    String name,
    @Nullable PackageBuild common,
    @Nullable PackageBuild ours,
    @Nullable PackageBuild theirs,
    Mark mark,
    Comparator<String> order,
    @Nullable Resolution preference) {

  /** What the builds alone do not show. */
  public enum Mark {
    NONE,
    /**
     * Installed only as a dependency, so that upgrading or removing it was no deliberate choice.
     */
    AUTOMATIC,
    /** Not wanted, like the successor of a package that the image removed. */
    DECLINED,
    /** Must stay as it is, because of a hold or a module stream, for example. */
    HELD
  }

  /** What the image did to the package. */
  private enum Choice {
    NONE,
    INSTALLED,
    REMOVED,
    UPGRADED,
    DOWNGRADED,
    /** It installed another build of the same version. */
    REPLACED
  }

  private Choice choice() {
    if (areSame(common, ours)) {
      return Choice.NONE;
    }
    if (common == null || ours == null) {
      return ours == null ? Choice.REMOVED : Choice.INSTALLED;
    }
    if (isNewer(ours, common)) {
      return Choice.UPGRADED;
    }
    return isNewer(common, ours) ? Choice.DOWNGRADED : Choice.REPLACED;
  }

  private boolean isNewer(@Nullable PackageBuild a, @Nullable PackageBuild b) {
    return a != null && b != null && order.compare(a.version(), b.version()) > 0;
  }

  /** Whether the base made a change that the image does not have. */
  private boolean hasUpdate() {
    return !areSame(common, theirs) && !areSame(ours, theirs);
  }

  /** Whether the image deliberately went without the base's build, rather than ahead of it. */
  private boolean isRejected() {
    return switch (choice()) {
      case NONE -> mark == Mark.DECLINED;
      case REMOVED -> mark != Mark.AUTOMATIC;
      case DOWNGRADED, REPLACED -> true;
      case INSTALLED, UPGRADED -> hasOwnVendor();
    };
  }

  private boolean hasOwnVendor() {
    return ours != null
        && (theirs == null ? common != null : !ours.vendor().equals(theirs.vendor()))
        && (common == null || !ours.vendor().equals(common.vendor()));
  }

  /**
   * Whether the base's change is already outdated, or concerns a package that the image removed.
   */
  private boolean isIrrelevant() {
    return switch (choice()) {
      case REMOVED -> true;
      case INSTALLED, UPGRADED -> isNewer(ours, theirs) && !isNewer(common, theirs);
      case NONE, DOWNGRADED, REPLACED -> false;
    };
  }

  /** Whether both sides changed the package, and neither change includes the other. */
  private boolean isConflict() {
    return hasUpdate()
        && !isIrrelevant()
        && (mark == Mark.HELD
            || isRejected()
            || (choice() != Choice.NONE && !isNewer(theirs, ours)));
  }

  /** Whether to install the new base's build, or to remove the package if it has none. */
  public boolean takesTheirs() {
    if (!hasUpdate() || isIrrelevant() || mark == Mark.HELD) {
      return false;
    }
    return !isConflict()
        || preference == Resolution.THEIRS
        || (mark == Mark.AUTOMATIC && theirs == null && !isRejected());
  }

  /** Whether the package manager may install the new base's build, if only as a dependency. */
  public boolean offersTheirs() {
    return theirs != null
        && (takesTheirs()
            || (mark != Mark.HELD
                && (ours == null || isNewer(theirs, ours))
                && !(preference == Resolution.OURS && isRejected())));
  }

  /** Whether the base removed the package, and the image had at most upgraded it. */
  public boolean mayBeRemoved() {
    return theirs == null
        && common != null
        && (takesTheirs() || (mark != Mark.HELD && !isRejected()));
  }

  /** The change that {@link #takesTheirs} requests. */
  public PackageChange change() {
    return PackageChange.of(name, versionOf(ours), versionOf(theirs), order);
  }

  /** Whether the image stays behind a version that both bases have. */
  boolean isBehind() {
    return !hasUpdate() && isNewer(theirs, ours);
  }

  /**
   * The conflict to report, or null.
   *
   * @param change what the package manager did to the package, or null
   */
  @Nullable PackageConflict conflict(@Nullable PackageChange change) {
    if (change == null || !undoesChoice(change)) {
      boolean isTaken = change != null && takesTheirs();
      return isConflict() ? report(isTaken ? Resolution.THEIRS : Resolution.OURS) : null;
    }
    // A removal that needs the user's consent has had it, or the rebase would have stopped.
    boolean isAccepted =
        preference == Resolution.THEIRS
            || change.to() == null
            || (choice() == Choice.REMOVED && !isRejected());
    return report(isAccepted ? Resolution.THEIRS : null);
  }

  private boolean undoesChoice(PackageChange change) {
    boolean isForced =
        (isRejected() || mark == Mark.HELD) && Objects.equals(change.to(), versionOf(theirs));
    return switch (choice()) {
      case NONE -> isForced;
      case REMOVED, DOWNGRADED, REPLACED -> true;
      case INSTALLED, UPGRADED -> isForced || change.to() == null || change.isDowngrade();
    };
  }

  private PackageConflict report(@Nullable Resolution resolution) {
    return new PackageConflict(
        name, versionOf(common), versionOf(ours), versionOf(theirs), resolution);
  }
}
