package io.intarsia.directory.recovery;

import io.intarsia.bytes.file.SparseFile;
import io.intarsia.catalog.Version;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.OverlaySize;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeAttributes;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.storing.StoredVersions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives names to data that has none, in a directory that only the store's owner can enter. */
public final class LostAndFound {
  private static final String NAME = "lost+found";
  private static final int PRIVATE_DIRECTORY = Node.DIRECTORY | 0700;
  private static final int PRIVATE_FILE = Node.FILE | 0600;

  private final OpenFiles files;
  private final Tree tree;
  private final int user;
  private final int group;
  private @Nullable Node directory;
  private int added;

  public LostAndFound(OpenFiles files) throws IOException {
    this.files = files;
    this.tree = new Tree(files.names());
    this.user = (Integer) Files.getAttribute(files.host().directory(), "unix:uid");
    this.group = (Integer) Files.getAttribute(files.host().directory(), "unix:gid");
  }

  /** Says what was added; null if nothing was. */
  public @Nullable String note() throws IOException {
    return directory == null
        ? null
        : "data without a name is now in %s of the live directory, as %d %s"
            .formatted(tree.path(directory.id()), added, added == 1 ? "file" : "files");
  }

  void addVersion(Version version) throws IOException {
    StoredContent content = StoredVersions.content(version);
    long node = create("version-" + content.version(), version.created());
    files.contents().placeOn(node, content.size(), content, content.size(), 0, 0);
  }

  void addHostFile(long number, String name) throws IOException {
    long node = create(name, Instant.EPOCH.plusNanos(files.host().modified(number)));
    files
        .contents()
        .place(node, files.host().size(number), new Node.Bytes(number, 0, 0, 0), null, 0);
  }

  /** Without its base, an overlay yields only sparse files with the blocks that were written. */
  void addBlocks(long overlay) throws IOException {
    Path path = files.host().path(overlay);
    long size = OverlaySize.read(path);
    List<Path> layers;
    try (Stream<Path> found =
        Files.find(path, 2, (file, _) -> String.valueOf(file.getFileName()).startsWith("data-"))) {
      layers = found.sorted().toList();
    }
    for (Path data : layers) {
      if (SparseFile.usedBytes(data) > 0) {
        long number = files.names().newId();
        Files.move(data, files.host().path(number));
        if (size > 0 && data.endsWith("data-0")) {
          try (FileChannel file =
              FileChannel.open(files.host().path(number), StandardOpenOption.WRITE)) {
            file.truncate(size);
          }
        }
        addHostFile(number, "blocks-" + overlay + "-" + path.relativize(data).getName(0));
      }
    }
    new UnusedData(files.names()).addFile(overlay);
  }

  /** Creates an empty file, and returns its node. */
  public long create(String name, Instant modified) throws IOException {
    Node parent = directory == null ? openDirectory() : directory;
    directory = parent;
    for (int i = 0; ; i++) {
      if (tree.find(parent.id(), numbered(name, i)) == null) {
        long node = tree.create(parent.id(), numbered(name, i), template(PRIVATE_FILE)).id();
        long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, modified);
        new NodeAttributes(files.names()).change(node, null, null, null, nanos, nanos);
        added++;
        return node;
      }
    }
  }

  /** Passes over an entry that another user has created, or can read. */
  private Node openDirectory() throws IOException {
    for (int i = 0; ; i++) {
      Node found = tree.find(Names.TOP, numbered(NAME, i));
      if (found == null) {
        return tree.create(Names.TOP, numbered(NAME, i), template(PRIVATE_DIRECTORY));
      }
      if (found.user() == user && (found.mode() & ~Node.SETGID) == PRIVATE_DIRECTORY) {
        return found;
      }
    }
  }

  private Tree.NewNode template(int mode) {
    return new Tree.NewNode(mode, 0, user, group, 0, null);
  }

  private static byte[] numbered(String name, int number) {
    return (number == 0 ? name : name + "." + number).getBytes(StandardCharsets.UTF_8);
  }
}
