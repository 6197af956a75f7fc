package io.intarsia.backup.offsite;

import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one image in this store and off-site, including removed ones. Their numbers may
 * differ, so a copy is recognized by its creation time. The clock may have been wrong, so times are
 * never compared for order, and the number distinguishes versions with the same time.
 */
public record OffsiteImage(String name, List<VersionSummary> local, List<VersionSummary> remote) {
  public static OffsiteImage read(Library from, Library to, Retry retry, String name)
      throws IOException {
    return new OffsiteImage(name, history(from, retry, name), history(to, retry, name));
  }

  private static List<VersionSummary> history(Library store, Retry retry, String name)
      throws IOException {
    List<VersionSummary> all = new ArrayList<>();
    try {
      all.addAll(retry.whileBroken(() -> store.removed(name)));
      all.addAll(retry.whileBroken(() -> store.versions(name)));
    } catch (NoSuchVersionException e) {
      // The image is new there, or all its versions were removed.
    }
    return all;
  }

  /** The copies that exist, oldest first. */
  List<VersionSummary> copies() {
    return present(remote);
  }

  /** The creation time of a copy whose original is or was here; null if there is none. */
  @Nullable Instant sharedTime() {
    Set<String> originals = times(local);
    return copies().reversed().stream()
        .map(VersionSummary::created)
        .filter(originals::contains)
        .findFirst()
        .map(Instant::parse)
        .orElse(null);
  }

  void requireSameImage() throws LibraryException {
    if (!copies().isEmpty() && sharedTime() == null) {
      throw new LibraryException(
          "the name '"
              + name
              + "' belongs to a different image at the destination; rename the image there with"
              + " 'intarsia rename', or push to another store");
    }
  }

  /**
   * The versions to send, oldest first: the intact ones up to the last good backup that the
   * destination has never had. The last good backup is sent again unless a later one has arrived.
   */
  List<Integer> unsent(int lastGood) {
    Predicate<VersionSummary> isReceived = isReceived();
    List<VersionSummary> present = present(local);
    int lastRemoved =
        local.stream()
            .filter(each -> each.removed() != null)
            .filter(isReceived)
            .mapToInt(VersionSummary::version)
            .max()
            .orElse(0);
    int lastReceived =
        IntStream.range(0, present.size())
            .filter(i -> isReceived.test(present.get(i)))
            .max()
            .orElse(-1);
    List<VersionSummary> candidates = upTo(lastGood);
    List<Integer> unsent = new ArrayList<>();
    for (int i = 0; i < candidates.size(); i++) {
      VersionSummary each = candidates.get(i);
      boolean isLatest = i >= lastReceived && each.version() > lastRemoved;
      boolean isLastGood = each.version() == lastGood;
      boolean isDue = !isReceived.test(each) || (isLatest && isLastGood);
      if (isDue && each.lost() == 0) {
        unsent.add(each.version());
      }
    }
    return unsent;
  }

  /** The local versions up to and including one, oldest first. */
  List<VersionSummary> upTo(int number) {
    List<VersionSummary> present = present(local);
    int index = present.stream().map(VersionSummary::version).toList().indexOf(number);
    return index < 0
        ? present.stream()
            .filter(each -> each.version() < number)
            .toList() // it has just been removed
        : present.subList(0, index + 1);
  }

  /** The versions that the destination has never had. */
  List<VersionSummary> missing() {
    return present(local).stream().filter(isReceived().negate()).toList();
  }

  /** The numbers of the local versions, even removed ones, that have an intact copy. */
  List<Integer> held() {
    List<VersionSummary> intact = copies().stream().filter(each -> each.lost() == 0).toList();
    return local.stream().filter(hasCopyAmong(intact)).map(VersionSummary::version).toList();
  }

  private Predicate<VersionSummary> isReceived() {
    return hasCopyAmong(remote);
  }

  private Predicate<VersionSummary> hasCopyAmong(List<VersionSummary> candidates) {
    Map<String, List<VersionSummary>> originals = byTime(local);
    Map<String, List<VersionSummary>> copies = byTime(candidates);
    return version -> {
      List<VersionSummary> found = copies.getOrDefault(version.created(), List.of());
      return found.size() >= originals.getOrDefault(version.created(), List.of(version)).size()
          || found.stream().anyMatch(each -> each.version() == version.version());
    };
  }

  private static Map<String, List<VersionSummary>> byTime(List<VersionSummary> versions) {
    return versions.stream().collect(Collectors.groupingBy(VersionSummary::created));
  }

  /** The copies that are known to be damaged. */
  List<VersionSummary> damagedCopies() {
    return copies().stream().filter(each -> each.lost() > 0).toList();
  }

  /** The numbers of the intact originals of some copies. */
  List<Integer> originalsOf(List<VersionSummary> copies) {
    Set<String> wanted = times(copies);
    return present(local).stream()
        .filter(each -> each.lost() == 0 && wanted.contains(each.created()))
        .map(VersionSummary::version)
        .toList();
  }

  /** The numbers of the copies whose originals are protected. */
  public List<Integer> copiesOfProtected() {
    Set<String> wanted = times(local.stream().filter(VersionSummary::isProtected).toList());
    return copies().stream()
        .filter(each -> wanted.contains(each.created()))
        .map(VersionSummary::version)
        .toList();
  }

  private static List<VersionSummary> present(List<VersionSummary> versions) {
    return versions.stream().filter(each -> each.removed() == null).toList();
  }

  private static Set<String> times(List<VersionSummary> versions) {
    return versions.stream().map(VersionSummary::created).collect(Collectors.toSet());
  }
}
