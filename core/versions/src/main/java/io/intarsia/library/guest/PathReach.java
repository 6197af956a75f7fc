package io.intarsia.library.guest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.view.UnreadPlace.Reach;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a place that was not read can change what a version shows at or below a path.
 *
 * @param nearest the file at the path, or the nearest directory above it that exists
 * @param descends whether the path stands for files below {@code nearest}, as a pattern does
 * @param mountedBelow the places that the guest mounts below the path
 * @param unfollowed the reach of each mount at or below the path that was not followed, by message
 * @param mayBeMountPoint whether the guest may mount an unread place here by unknown means
 */
record PathReach(
    MountedPath nearest,
    boolean descends,
    Set<String> mountedBelow,
    Map<String, Reach> unfollowed,
    boolean mayBeMountPoint,
    @Nullable String overlay) {

  static PathReach of(VersionTree tree, PathReference path, @Nullable String overlay)
      throws IOException {
    String existing = new String(path.path(), StandardCharsets.ISO_8859_1);
    boolean descends = true;
    MountedPath nearest = tree.find(path, true);
    while (nearest == null && existing.length() > 1) {
      int slash = existing.lastIndexOf('/');
      descends = existing.substring(slash).matches("(?s).*[*?\\[].*");
      existing = existing.substring(0, Math.max(1, slash));
      byte[] parent = existing.getBytes(StandardCharsets.ISO_8859_1);
      nearest = tree.find(new PathReference(path.image(), null, parent), true);
    }
    MountedPath found = nearest == null ? tree.system().root() : nearest;

    String missing = tree.whyMissing(path);
    Map<String, Reach> unfollowed = new HashMap<>();
    List<MountedPath.Problem> all = tree.system().unfollowed();
    for (MountedPath.Problem mount : all) {
      String message = UnreadPlace.ofMount("", mount.reason()).message();
      if (mount.reason().equals(found.problem()) || mount.reason().equals(missing)) {
        unfollowed.put(message, Reach.PATH);
      } else if (descends
          && found.problems().stream().anyMatch(each -> each.reason().equals(mount.reason()))) {
        unfollowed.put(message, Reach.BELOW);
      }
    }
    Set<String> below =
        found.mountsBelow().stream()
            .map(each -> each.fileSystem().partition())
            .collect(Collectors.toSet());
    boolean mayBeMountPoint = all.isEmpty() && isEmptyDirectory(tree, found);
    return new PathReach(found, descends, below, unfollowed, mayBeMountPoint, overlay);
  }

  private static boolean isEmptyDirectory(VersionTree tree, MountedPath file) throws IOException {
    return file.entry().type() == FileType.DIRECTORY
        && new DirectoryCursor(tree.reader()::readObject, file.entry().requireDirectory()).next()
            == null;
  }

  /** The place that holds the path. */
  String partition() {
    return nearest.fileSystem().partition();
  }

  /** The reach of a place other than the one that holds the path. */
  Reach of(UnreadPlace place) {
    if (place.kind() == Kind.UNCERTAIN_SYSTEM || place.name().equals(overlay)) {
      return Reach.PATH;
    }
    if (place.kind() == Kind.MOUNT) {
      return unfollowed.getOrDefault(place.message(), Reach.NONE);
    }
    if (!place.isUnread()) {
      return descends && mountedBelow.contains(place.name()) ? Reach.BELOW : Reach.NONE;
    }
    // The name of a device, such as /dev/mapper/home, does not tell which place it is.
    if (mayBeMountPoint || unfollowed.containsValue(Reach.PATH)) {
      return Reach.PATH;
    }
    boolean isRoot = descends && nearest.shown().length == 1;
    return isRoot || !unfollowed.isEmpty() ? Reach.BELOW : Reach.NONE;
  }
}
