package io.intarsia.library.tree;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.Closeable;
import java.io.IOException;

/** The trees of a store that this process accesses directly. */
public record StoreTrees(Workspaces library, DiskSession session, DiskSession.Use use)
    implements TreeSource {
  public static StoreTrees open(Workspaces library, DiskSession session) throws IOException {
    DiskSession.Use use = library.call(session::enter);
    use.pinNothing();
    return new StoreTrees(library, session, use);
  }

  @Override
  public Found find(ImageReference image) throws IOException {
    VersionFinder.Found found = library.call(workspace -> VersionFinder.version(workspace, image));
    return new Found(found.name(), found.manifest());
  }

  @Override
  public ChunkReader reader() {
    return use.reader();
  }

  @Override
  public Closeable keep(Fingerprint manifest) throws IOException {
    DiskSession.Use kept = library.call(session::enter);
    kept.reads(manifest);
    return kept::close;
  }

  @Override
  public void close() throws IOException {
    use.close();
  }
}
