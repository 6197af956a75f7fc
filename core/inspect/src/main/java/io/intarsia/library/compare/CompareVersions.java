package io.intarsia.library.compare;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.TreePath;
import io.intarsia.library.view.VersionTree;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the file systems of two versions. The root file systems are compared with each other,
 * and the rest are matched by partition.
 */
public final class CompareVersions {
  private static final String ROOT = "";

  private CompareVersions() {}

  /** Visits the entries that differ as they are stored; if {@code a} is null, everything is new. */
  public static void compare(
      ObjectSource objects, @Nullable Fingerprint a, Fingerprint b, EntryVisitor visitor)
      throws IOException {
    compare(objects, a == null ? Map.of() : roots(objects, a), roots(objects, b), visitor);
  }

  /** Visits the entries that differ as the guests see them. */
  public static void compare(
      Workspace workspace, ImageReference a, ImageReference b, EntryVisitor visitor)
      throws IOException {
    VersionTree left = new VersionTree(workspace, VersionFinder.version(workspace, a));
    VersionTree right = after(left, workspace, b);
    compare(
        right.reader()::readObject, roots(left.fileSystems()), roots(right.fileSystems()), visitor);
  }

  /** The tree of the second version, whose reader has the directories of the first too. */
  private static VersionTree after(VersionTree first, Workspace workspace, ImageReference second)
      throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, second);
    return new VersionTree(
        first.reader(), found, StoredImage.of(workspace.objects(), found.manifest()));
  }

  private static void compare(
      ObjectSource objects,
      Map<String, DirectoryEntry> left,
      Map<String, DirectoryEntry> right,
      EntryVisitor visitor)
      throws IOException {
    TreeComparison comparison = new TreeComparison(objects, visitor);
    for (Map.Entry<String, DirectoryEntry> entry : left.entrySet()) {
      compare(comparison, entry.getKey(), entry.getValue(), right.remove(entry.getKey()));
    }
    for (Map.Entry<String, DirectoryEntry> entry : right.entrySet()) {
      compare(comparison, entry.getKey(), null, entry.getValue());
    }
  }

  /** Visits the differing entries of two subtrees, under the paths of the second. */
  public static void compare(
      Workspace workspace, PathReference a, PathReference b, EntryVisitor visitor)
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
    new TreeComparison(second.reader()::readObject, visitor)
        .compare(named, left.entry(), right.entry());
  }

  private static TreePath resolve(VersionTree tree, PathReference path) throws IOException {
    MountedPath found = tree.require(path, true);
    // the position in another file system would mean nothing without its partition
    return found.fileSystem().equals(tree.fileSystems().require(path.partition()))
        ? found.path()
        : new TreePath(found.shown(), found.entry());
  }

  private static void compare(
      TreeComparison comparison,
      String name,
      @Nullable DirectoryEntry a,
      @Nullable DirectoryEntry b)
      throws IOException {
    String path = name.equals(ROOT) ? "/" : name + ":";
    comparison.compare(path.getBytes(StandardCharsets.UTF_8), a, b);
  }

  private static Map<String, DirectoryEntry> roots(ObjectSource objects, Fingerprint manifest)
      throws IOException {
    return roots(new StoredFileSystems(objects, StoredImage.of(objects, manifest)));
  }

  /** Root directories by partition name; that of the root file system by the empty name. */
  private static Map<String, DirectoryEntry> roots(StoredFileSystems fileSystems)
      throws IOException {
    StoredFileSystems.Named root = fileSystems.root();
    Map<String, DirectoryEntry> roots = new TreeMap<>();
    for (StoredFileSystems.Named named : fileSystems.merged()) {
      boolean isRoot = root != null && named.partition().equals(root.partition());
      roots.put(isRoot ? ROOT : named.partition(), named.fileSystem().root());
    }
    return roots;
  }
}
