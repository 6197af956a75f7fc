package io.intarsia.library.extract;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file or tree in a local store. */
final class StoredOrigin implements TreeOrigin {
  private final ChunkReader reader;
  private final MountedPath place;

  /** Those of the running walk. */
  private @Nullable PlannedContents contents;

  StoredOrigin(ChunkReader reader, MountedPath place) {
    this.reader = reader;
    this.place = place;
  }

  ChunkReader reader() {
    return reader;
  }

  MountedPath place() {
    return place;
  }

  /** Finds a path and reads it; damage is reported with the name of the version. */
  static void read(Workspace workspace, PathReference path, IoConsumer<StoredOrigin> reading)
      throws IOException {
    VersionFinder.Found found = VersionFinder.version(workspace, path.image());
    try {
      VersionTree tree = new VersionTree(workspace, found);
      reading.accept(new StoredOrigin(tree.reader(), tree.require(path, false)));
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      throw new DamagedVersionException(found.name(), e);
    }
  }

  @Override
  public DirectoryEntry start() {
    return place.entry();
  }

  @Override
  public byte[] path() {
    return place.shown();
  }

  @Override
  public boolean isRoot() {
    return place.shown().length == 1; // the name of a root, if it has one, means nothing here
  }

  @Override
  public void visitNames(NameVisitor visitor) throws IOException {
    if (isRoot()) {
      DirectoryObject.read(
          reader::readObject, start().requireDirectory(), child -> visitor.name(child.name()));
    } else {
      visitor.name(start().name());
    }
  }

  @Override
  public LinkGroups links() throws IOException {
    return LinkGroups.below(place, reader::readObject);
  }

  @Override
  public List<MountNote> mountNotes() throws IOException {
    return MountNote.of(reader::readObject, place);
  }

  @Override
  public void visitContent(DirectoryEntry file, ContentBytes.Visitor visitor) throws IOException {
    Objects.requireNonNull(contents).visit(file, visitor);
  }

  @Override
  public void write(HostTree target) throws IOException {
    walk(target);
  }

  /** Walks the tree. */
  void walk(TreeTarget target) throws IOException {
    try (PlannedContents planned =
        new PlannedContents(reader, seen -> walk(TreeTarget.NONE, seen))) {
      contents = planned;
      walk(target, planned::begin);
    }
  }

  private void walk(TreeTarget target, PlannedContents.Entries seen) throws IOException {
    TreeWriter tree = new TreeWriter(reader::readObject, target, seen);
    if (isRoot()) {
      tree.writeContents(place);
    } else {
      tree.write(place);
    }
  }
}
