package io.intarsia.cli.patch;

import static io.intarsia.catalog.ReleaseState.CANDIDATE;
import static io.intarsia.catalog.ReleaseState.RELEASED;
import static io.intarsia.catalog.ReleaseState.WITHDRAWN;

import io.intarsia.catalog.ReleaseState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the manual promises about the releases of one image. */
final class ReleaseModel {
  static final class Version {
    final int age; // the order in which versions were made, in whichever store
    final @Nullable Version source; // null for a fresh build
    int number;
    ReleaseState state = CANDIDATE;
    boolean isPresent = true;
    @Nullable Version keptBehind; // the release that --keep-default has kept in its place

    Version(int age, @Nullable Version source) {
      this.age = age;
      this.source = source;
    }

    boolean lacks(Version other) {
      return !equals(other) && (source == null || source.lacks(other));
    }
  }

  final List<Version> versions = new ArrayList<>();
  final List<Version> releases = new ArrayList<>(); // in the order of their release
  @Nullable Version pin; // counts only while it is the default

  Stream<Version> presentReleases() {
    return releases.stream().filter(each -> each.isPresent);
  }

  /** Removing and undeleting change nothing but {@link Version#isPresent}. */
  Version current() {
    return presentReleases().toList().getLast();
  }

  boolean isPinned() {
    return current().equals(pin);
  }

  boolean awaitsApproval() {
    return versions.stream()
        .anyMatch(
            each -> each.isPresent && each.state == CANDIDATE && current().equals(each.keptBehind));
  }

  /** Returns whether the command succeeds. */
  boolean add(Version version, boolean mayDropChanges, boolean keepsDefault) {
    versions.add(version);
    if (version.source != null && version.lacks(current()) && !mayDropChanges) {
      return keepsDefault;
    }
    if (keepsDefault) {
      version.keptBehind = current();
    } else if (releases.isEmpty() || !isPinned()) {
      release(version, false);
    }
    return true;
  }

  /** Going back withdraws the newer releases that followed. A first release withdraws nothing. */
  void release(Version version, boolean pins) {
    int position = releases.indexOf(version);
    for (Version other :
        version.state.wasNeverReleased() ? List.<Version>of() : List.copyOf(releases)) {
      if (other.age > version.age && releases.indexOf(other) > position) {
        other.state = WITHDRAWN;
        releases.remove(other);
      }
    }
    releases.remove(version);
    releases.add(version);
    version.state = RELEASED;
    pin = pins ? version : null;
  }
}
