package io.intarsia.maintain.rebase.rpm;

import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageMerge;
import io.intarsia.maintain.rebase.packages.PackageMerge.Mark;
import io.intarsia.maintain.rebase.packages.PackageMerges;
import io.intarsia.packages.VersionOrder;
import io.intarsia.packages.rpm.RpmDependency;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What to request from the package manager. A system may have several architectures of a package,
 * and several versions, as with kernels. Each of them is merged separately.
 */
final class RpmChoice {
  private static final Comparator<RpmPackage> BY_VERSION =
      Comparator.comparing(RpmPackage::version, VersionOrder.RPM);

  /** The capabilities of packages that are installed beside their other versions by default. */
  private static final Pattern INSTALL_ONLY =
      Pattern.compile("kernel|(installonlypkg|multiversion)\\((kernel|kernel-module|vm)\\)");

  private final RpmSystem common;
  private final RpmSystem ours;
  private final RpmSystem theirs;

  /** The names that some side has for more than one architecture. */
  private final Set<String> multilib = new TreeSet<>();

  /** The keys of the packages that can be installed in several versions at once. */
  private final Set<String> installOnly = new HashSet<>();

  private final Map<String, RpmPackage> commonNewest;
  private final Map<String, RpmPackage> ourNewest;
  private final Map<String, RpmPackage> theirNewest;
  private final Map<String, RpmPackage> commonSlots;
  private final Map<String, RpmPackage> ourSlots;
  private final Map<String, RpmPackage> theirSlots;
  private final ModuleStreams streams;
  private final VersionLocks commonLocks;
  private final VersionLocks ourLocks;
  private final PackageMerges merges = new PackageMerges(new TreeMap<>(), this::slotOf);

  RpmChoice(
      RpmSystem common, RpmSystem ours, RpmSystem theirs, Conflict.@Nullable Resolution preference)
      throws IOException {
    this.common = common;
    this.ours = ours;
    this.theirs = theirs;
    findMultilib();
    for (RpmSystem system : List.of(common, ours, theirs)) {
      findInstallOnly(system);
    }
    this.commonNewest = newest(common.packages().values());
    this.ourNewest = newest(ours.packages().values());
    this.theirNewest = newest(theirs.packages().values());
    this.commonSlots = slots(common);
    this.ourSlots = slots(ours);
    this.theirSlots = slots(theirs);
    this.streams = ModuleStreams.of(common, ours, theirs, preference == Conflict.Resolution.THEIRS);
    this.commonLocks = VersionLocks.of(common.files());
    this.ourLocks = VersionLocks.of(ours.files());
    Map<String, RpmPackage> all = new HashMap<>(ourSlots);
    all.putAll(theirSlots);
    for (Map.Entry<String, RpmPackage> each : all.entrySet()) {
      String slot = each.getKey();
      merges
          .bySlot()
          .put(
              slot,
              new PackageMerge(
                  key(each.getValue()),
                  common.build(commonSlots.get(slot)),
                  ours.build(ourSlots.get(slot)),
                  theirs.build(theirSlots.get(slot)),
                  mark(ourSlots.get(slot), theirSlots.get(slot)),
                  VersionOrder.RPM,
                  preference));
    }
  }

  private void findMultilib() {
    Map<String, String> architectures = new HashMap<>();
    Stream.of(common, ours, theirs)
        .flatMap(system -> system.packages().values().stream())
        .filter(each -> !each.architecture().equals("noarch"))
        .forEach(each -> {
          String other = architectures.put(each.name(), each.architecture());
          if (other != null && !other.equals(each.architecture())) {
            multilib.add(each.name());
          }
        });
  }

  private void findInstallOnly(RpmSystem system) throws IOException {
    Set<String> seen = new HashSet<>();
    for (RpmPackage each : system.packages().values()) {
      if (!seen.add(key(each))
          || each.dependencies(RpmDependency.Kind.PROVIDES).stream()
              .anyMatch(capability -> INSTALL_ONLY.matcher(capability.name()).matches())) {
        installOnly.add(key(each));
      }
    }
  }

  private Map<String, RpmPackage> slots(RpmSystem system) {
    Map<String, RpmPackage> slots = new HashMap<>();
    system.packages().values().forEach(each -> slots.put(slot(key(each), each.version()), each));
    return slots;
  }

  private String slot(String key, @Nullable String version) {
    return isInstallOnly(key) ? key + " " + version : key;
  }

  private String slotOf(PackageChange change) {
    return slot(change.name(), change.from() == null ? change.to() : change.from());
  }

  boolean isInstallOnly(String key) {
    return installOnly.contains(key);
  }

  private Mark mark(@Nullable RpmPackage our, @Nullable RpmPackage their) throws IOException {
    if (streams.forbids(our, their) || (our != null && their == null && isLocked(our))) {
      return Mark.HELD;
    }
    if (our != null || their == null) {
      return Mark.NONE;
    }
    boolean isRemoved = commonNewest.containsKey(key(their)) && !ourNewest.containsKey(key(their));
    return isRemoved || isSuperseded(their) || succeedsRemovedPackage(their)
        ? Mark.DECLINED
        : Mark.NONE;
  }

  boolean hasNewerKernel(String name) throws IOException {
    for (RpmPackage their : theirSlots.values()) {
      if (their.name().equals(name) && isInstallOnly(key(their)) && isSuperseded(their)) {
        return true;
      }
    }
    return false;
  }

  boolean hasLock(String name) {
    return ourLocks.contains(name);
  }

  /** The package managers apply version locks themselves, but not to removals. */
  private boolean isLocked(RpmPackage our) {
    return ourLocks.contains(our.name())
        && (successor(our) == null || !commonLocks.contains(our.name()));
  }

  /**
   * Whether the image has installed a newer kernel, which this one would displace as the default.
   */
  private boolean isSuperseded(RpmPackage their) throws IOException {
    RpmPackage newest = ourNewest.get(key(their));
    return newest != null
        && !common.has(newest)
        && !theirs.has(newest)
        && BY_VERSION.compare(newest, their) > 0;
  }

  /** Whether the base replaced packages with this one, and the image had removed all of them. */
  private boolean succeedsRemovedPackage(RpmPackage their) throws IOException {
    List<String> obsoleted =
        their.dependencies(RpmDependency.Kind.OBSOLETES).stream()
            .map(each -> key(each.name(), their.architecture()))
            .filter(key -> commonNewest.containsKey(key) && !theirNewest.containsKey(key))
            .toList();
    return !obsoleted.isEmpty() && obsoleted.stream().noneMatch(ourNewest::containsKey);
  }

  PackageMerges merges() {
    return merges;
  }

  RpmSystem common() {
    return common;
  }

  RpmSystem ours() {
    return ours;
  }

  RpmSystem theirs() {
    return theirs;
  }

  private String key(RpmPackage pkg) {
    return key(pkg.name(), pkg.architecture());
  }

  /** The name, qualified with the architecture if there are several. */
  String key(String name, String architecture) {
    return multilib.contains(name) ? name + "." + architecture : name;
  }

  private Map<String, RpmPackage> newest(Collection<RpmPackage> packages) {
    Map<String, RpmPackage> newest = new HashMap<>();
    for (RpmPackage each : packages) {
      newest.merge(key(each), each, (a, b) -> BY_VERSION.compare(a, b) < 0 ? b : a);
    }
    return newest;
  }

  /** The base's packages that may be installed, if only as dependencies. */
  List<RpmPackage> offered() {
    return packages(theirSlots, merges.slots(PackageMerge::offersTheirs));
  }

  /** The base's packages to install. */
  List<RpmPackage> wanted() {
    return packages(theirSlots, merges.slots(PackageMerge::takesTheirs));
  }

  /** The image's packages that the base has removed, or replaced with another version. */
  List<RpmPackage> dropped() {
    return packages(
        ourSlots,
        merges.slots(
            each -> each.takesTheirs() && each.change().kind() != PackageChange.Kind.REINSTALLED));
  }

  private static List<RpmPackage> packages(Map<String, RpmPackage> side, List<String> slots) {
    return slots.stream().map(side::get).filter(Objects::nonNull).toList();
  }

  /** The base's newest version of a package, or null. */
  @Nullable RpmPackage successor(RpmPackage pkg) {
    return theirNewest.get(key(pkg));
  }

  /** Whether a change removes something that the base did not, or that the image chose to keep. */
  boolean isUnwantedRemoval(PackageChange change) {
    return change.to() == null && !merges.get(slotOf(change)).mayBeRemoved();
  }

  /** The public keys that the base has imported since the common version. */
  List<RpmPackage> newKeys() {
    return theirs.keys().values().stream()
        .filter(each ->
            !common.keys().containsKey(each.version()) && !ours.keys().containsKey(each.version()))
        .toList();
  }

  boolean isEmpty() {
    return wanted().isEmpty() && dropped().isEmpty() && newKeys().isEmpty();
  }

  /** Whether the changes install this package. */
  boolean isInstalledBy(List<PackageChange> changes, RpmPackage pkg) {
    String key = key(pkg);
    return changes.stream()
        .anyMatch(each -> each.name().equals(key) && pkg.version().equals(each.to()));
  }
}
