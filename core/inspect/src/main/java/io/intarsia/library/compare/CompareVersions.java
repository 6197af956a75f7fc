package io.intarsia.library.compare;

import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.TreePath;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the file systems of two versions. The root file systems are compared with each other,
 * and the rest are matched by partition.
 */
public final class CompareVersions {

  private CompareVersions() {}

  /** Visits the entries that differ as they are stored; if {@code a} is null, everything is new. */
  public static void compare(
      ObjectSource objects, @Nullable Fingerprint a, Fingerprint b, EntryVisitor visitor)
      throws IOException {
    List<EntryPair> roots = pairs(a == null ? Map.of() : roots(objects, a), roots(objects, b));
    new TreeComparison(objects, roots, EnumSet.allOf(FileDifference.Kind.class)).forEach(visitor);
  }

  /** Finds the entries that differ as the guests see them. */
  public static FoundDifferences compare(Workspace workspace, ImageReference a, ImageReference b)
      throws IOException {
    VersionTree left = new VersionTree(workspace, VersionFinder.version(workspace, a));
    VersionTree right = after(left, workspace, b);
    return new FoundDifferences(
            right.reader()::readObject,
            pairs(roots(left.fileSystems()), roots(right.fileSystems())),
            FoundDifferences.MAX_KEPT)
        .withUnread(UnreadComparison.of(workspace, a, b).different());
  }

  /** The tree of the second version, whose reader has the directories of the first too. */
  private static VersionTree after(VersionTree first, Workspace workspace, ImageReference second)
      throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, second);
    return new VersionTree(
        first.reader(), found, StoredImage.of(workspace.objects(), found.manifest()));
  }

  private static List<EntryPair> pairs(
      Map<String, DirectoryEntry> left, Map<String, DirectoryEntry> right) {
    return Stream.concat(left.keySet().stream(), right.keySet().stream())
        .distinct()
        .map(path ->
            new EntryPair(path.getBytes(StandardCharsets.UTF_8), left.get(path), right.get(path)))
        .sorted(Comparator.comparing(EntryPair::path, Arrays::compareUnsigned))
        .toList();
  }

  /** Finds the differing entries of two subtrees, under the paths of the second. */
  public static FoundDifferences compare(Workspace workspace, PathReference a, PathReference b)
      throws IOException {
    VersionTree first = new VersionTree(workspace, VersionFinder.version(workspace, a.image()));
    TreePath left = resolve(first, a);
    VersionTree second = after(first, workspace, b.image());
    TreePath right = resolve(second, b);
    String partition = b.partition();
    byte[] path = right.path();
    byte[] prefix = (partition == null ? "" : partition + ":").getBytes(StandardCharsets.UTF_8);
    int length = partition != null && path.length == 1 ? 0 : path.length;
    byte[] named = Arrays.copyOf(prefix, prefix.length + length);
    System.arraycopy(path, 0, named, prefix.length, length);
    return new FoundDifferences(
        second.reader()::readObject,
        List.of(new EntryPair(named, left.entry(), right.entry())),
        FoundDifferences.MAX_KEPT);
  }

  private static TreePath resolve(VersionTree tree, PathReference path) throws IOException {
    MountedPath found = tree.require(path, true);
    // the position in another file system would mean nothing without its partition
    return found.fileSystem().equals(tree.fileSystems().require(path.partition()))
        ? found.path()
        : new TreePath(found.shown(), found.entry());
  }

  private static Map<String, DirectoryEntry> roots(ObjectSource objects, Fingerprint manifest)
      throws IOException {
    return roots(new GuestFileSystems(objects, StoredImage.of(objects, manifest)));
  }

  /** Root directories by path: {@code /} for the root file system, {@code p3:} for another. */
  private static Map<String, DirectoryEntry> roots(GuestFileSystems fileSystems)
      throws IOException {
    StoredFileSystems.Named root = fileSystems.root();
    Map<String, DirectoryEntry> roots = new TreeMap<>();
    for (StoredFileSystems.Named named : fileSystems.merged()) {
      boolean isRoot = root != null && named.partition().equals(root.partition());
      roots.put(isRoot ? "/" : named.partition() + ":", named.fileSystem().root());
    }
    return roots;
  }
}
