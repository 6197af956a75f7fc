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
    boolean isUpdate;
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

  /**
   * Going back withdraws the newer releases that followed; a first release does not. Removing the
   * default was a rollback if patch had made it, or if an older version is released now.
   */
  void release(Version version, boolean pins) {
    Version before = releases.isEmpty() ? version : current();
    for (Version other : List.copyOf(releases)) {
      int position = releases.indexOf(other);
      boolean goesBack = !version.state.wasNeverReleased() && position > releases.indexOf(version);
      boolean wasTakenBack = position > releases.indexOf(before) && other.number > before.number;
      if (other.age > version.age ? goesBack || wasTakenBack : wasTakenBack && other.isUpdate) {
        other.state = WITHDRAWN;
      }
    }
    releases.removeIf(each -> each.state == WITHDRAWN);
    releases.remove(version);
    releases.add(version);
    version.state = RELEASED;
    pin = pins ? version : null;
  }
}
