package io.intarsia.library.extract;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.List;

/** A file or tree in a local store. */
record StoredOrigin(ChunkReader reader, MountedPath place) implements TreeOrigin {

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
    ContentBytes.visit(reader, file.content(), visitor);
  }

  @Override
  public void write(HostTree target) throws IOException {
    giveTo(target);
  }

  /** Walks the tree. */
  void giveTo(TreeTarget target) throws IOException {
    TreeWriter tree = new TreeWriter(reader::readObject, target);
    if (isRoot()) {
      tree.writeContents(place);
    } else {
      tree.write(place);
    }
  }
}
