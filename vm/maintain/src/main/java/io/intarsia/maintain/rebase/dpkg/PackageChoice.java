package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.maintain.rebase.dpkg.DpkgDatabase.Diversion;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageBuild;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageChange.Kind;
import io.intarsia.maintain.rebase.packages.PackageMerge;
import io.intarsia.maintain.rebase.packages.PackageMerge.Mark;
import io.intarsia.maintain.rebase.packages.PackageMerges;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What to request from apt: the changes to packages, selections and diversions between the old base
 * ({@code common}) and the new one ({@code theirs}) that suit the image ({@code ours}).
 */
record PackageChoice(
    DpkgDatabase common,
    DpkgDatabase ours,
    DpkgDatabase theirs,
    List<Diversion> diversions,
    PackageMerges merges) {
  private static final String HOLD = "hold";

  static PackageChoice of(
      SystemFiles common,
      SystemFiles ours,
      SystemFiles theirs,
      Conflict.@Nullable Resolution preference)
      throws IOException {
    DpkgDatabase before = new DpkgDatabase(common);
    DpkgDatabase our = new DpkgDatabase(ours);
    DpkgDatabase their = new DpkgDatabase(theirs);
    List<Diversion> diversions = new ArrayList<>(their.newDiversions(before));
    diversions.retainAll(their.newDiversions(our));
    diversions.forEach(before::divert);
    diversions.forEach(our::divert);
    PackageMerges merges = new PackageMerges(new TreeMap<>(), PackageChange::name);
    PackageChoice choice = new PackageChoice(before, our, their, diversions, merges);
    Set<String> keys = new TreeSet<>(our.packages().keySet());
    keys.addAll(their.packages().keySet());
    for (String key : keys) {
      merges
          .bySlot()
          .put(
              key,
              new PackageMerge(
                  key,
                  before.build(key),
                  our.build(key),
                  their.build(key),
                  choice.mark(key),
                  VersionOrder.DPKG,
                  preference));
    }
    return choice;
  }

  private Mark mark(String key) {
    if (ours.installed(key) == null) {
      if (common.installed(key) == null) {
        return succeedsRemovedPackage(key) ? Mark.DECLINED : Mark.NONE;
      }
      return common.isAutomatic(key) ? Mark.AUTOMATIC : Mark.NONE;
    }
    boolean isHeld = ours.hasSelection(key, HOLD) && !common.hasSelection(key, HOLD);
    boolean isClaimed = common.isAutomatic(key) && !ours.isAutomatic(key);
    if (isHeld || (isClaimed && theirs.installed(key) == null)) {
      return Mark.HELD;
    }
    return ours.isAutomatic(key) ? Mark.AUTOMATIC : Mark.NONE;
  }

  /** Whether the base replaced packages with this one, and the image had removed all of them. */
  private boolean succeedsRemovedPackage(String key) {
    DpkgPackage their = theirs.installed(key);
    if (their == null || theirs.isAutomatic(key)) {
      return false;
    }
    String architecture = key.substring(their.name().length());
    List<String> replaced =
        their.relations("Replaces").stream()
            .map(name -> name + architecture)
            .filter(old -> common.installed(old) != null && isGoneOrTransitional(old, their))
            .toList();
    return !replaced.isEmpty() && replaced.stream().allMatch(old -> ours.installed(old) == null);
  }

  private boolean isGoneOrTransitional(String key, DpkgPackage successor) {
    DpkgPackage old = theirs.installed(key);
    return old == null || old.relations("Depends").contains(successor.name());
  }

  Set<String> all() {
    return merges.bySlot().keySet();
  }

  private List<String> matching(Predicate<String> condition) {
    return all().stream().filter(condition).toList();
  }

  /** Whether both sides have the same build. */
  boolean isSame(String key) {
    PackageMerge merge = merges.get(key);
    return merge.ours() != null && PackageBuild.areSame(merge.ours(), merge.theirs());
  }

  /** Whether the image still has the old base's build. */
  boolean isInherited(String key) {
    PackageMerge merge = merges.get(key);
    return merge.ours() != null && PackageBuild.areSame(merge.ours(), merge.common());
  }

  /** Whether the image's build is to be replaced with the new base's. */
  boolean isReplaced(String key) {
    PackageMerge merge = merges.get(key);
    return merge.takesTheirs() && merge.ours() != null && merge.theirs() != null;
  }

  List<String> replaced() {
    return matching(this::isReplaced);
  }

  /** The packages that are to be changed in this way. */
  List<String> changed(Kind kind) {
    return merges.slots(each -> each.takesTheirs() && each.change().kind() == kind);
  }

  /** Packages of the new base that are offered to apt. */
  List<DpkgPackage> offered() {
    return merges.slots(PackageMerge::offersTheirs).stream()
        .map(key -> Objects.requireNonNull(theirs.installed(key)))
        .toList();
  }

  /** Packages installed manually in the base; apt adds their dependencies. */
  List<String> added() {
    return changed(Kind.INSTALLED).stream().filter(key -> !theirs.isAutomatic(key)).toList();
  }

  /** Packages that the base dropped. They stay if the image needs them. */
  List<String> removed() {
    return changed(Kind.REMOVED);
  }

  /** Packages that may be installed or upgraded only if another one requires it. */
  List<String> unchanged() {
    return merges.slots(
        each -> !each.takesTheirs() && (each.ours() != null || each.theirs() != null));
  }

  /** Packages that must not be removed silently: the image's manual ones and the base's. */
  List<String> kept() {
    return matching(key ->
        ours.installed(key) != null
            && !merges.get(key).mayBeRemoved()
            && (!ours.isAutomatic(key)
                || theirs.installed(key) != null
                || common.installed(key) != null));
  }

  /** Packages with an inherited hold that the base has changed or released. */
  List<String> released() {
    return matching(key ->
        ours.hasSelection(key, HOLD)
            && common.hasSelection(key, HOLD)
            && (merges.get(key).takesTheirs() || (isSame(key) && !theirs.hasSelection(key, HOLD))));
  }

  /** Packages held in the base, unless the image changed their selection. */
  List<String> held() {
    return matching(key ->
        theirs.hasSelection(key, HOLD)
            && common.hasSelection(key, HOLD) == ours.hasSelection(key, HOLD));
  }

  /** Whether there is nothing to do for apt. */
  boolean isEmpty() {
    return estimatedChanges().isEmpty()
        && released().isEmpty()
        && held().stream()
            .allMatch(key -> ours.installed(key) == null || ours.hasSelection(key, HOLD));
  }

  /** An estimate of apt's changes, ignoring dependencies. */
  List<PackageChange> estimatedChanges() {
    return matching(key ->
            merges.get(key).takesTheirs()
                && (ours.installed(key) != null || !theirs.isAutomatic(key)))
        .stream()
        .map(key -> merges.get(key).change())
        .toList();
  }
}
