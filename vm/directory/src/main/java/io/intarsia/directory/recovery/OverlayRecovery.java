package io.intarsia.directory.recovery;

import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.OverlayBase;
import io.intarsia.directory.files.OverlaySize;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.UnusedData;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Returns overlays to their files if the database is behind, using their {@link OverlayBase}. */
record OverlayRecovery(OpenFiles files, FileCheck check) {
  /** Returns the number of files that now have another base than the database said. */
  int run() throws IOException {
    Set<Long> unused = Set.copyOf(new UnusedData(files.names()).files());
    int moved = 0;
    for (long number : files.host().numbers()) {
      OverlayBase base = unused.contains(number) ? null : usableBase(number);
      Node node = base == null ? null : files.names().find(base.node());
      if (base != null && node != null && node.isFile() && isNewer(number, base, node)) {
        StoredContent same = files.contents().find(base.content());
        moved += same != null && same.id() == node.bytes().content() ? 0 : 1;
        attach(node.id(), number, base);
      }
    }
    return moved;
  }

  /** Null unless the entry is an overlay that can be read without the database. */
  @Nullable OverlayBase usableBase(long number) throws IOException {
    OverlayBase base = OverlayBase.read(files.host().path(number));
    return base != null && check.hasLayer(number, base.firstLayer()) && check.has(base.content())
        ? base
        : null;
  }

  private boolean isNewer(long overlay, OverlayBase base, Node node) throws IOException {
    Node.Bytes bytes = node.bytes();
    if (bytes.written() == overlay) {
      return base.firstLayer() > bytes.firstLayer() || !check.hasContent(node);
    }
    if (files.host().has(bytes.written())) {
      return bytes.written() == base.content().written();
    }
    return !check.hasContent(node)
        || base.content().version() == 0
        || base.content().version() >= files.contents().content(bytes.content()).version();
  }

  void attach(long node, long overlay, OverlayBase base) throws IOException {
    StoredContent content = base.content();
    if (content.version() == 0) { // a host file that backs an overlay must no longer be written
      for (Node owner : new NodeQueries(files.names()).writtenTo(content.written())) {
        files.contents().placeOn(owner.id(), content.size(), content, content.size(), 0, 0);
      }
    }
    long size = OverlaySize.read(files.host().path(overlay));
    files
        .contents()
        .placeOn(
            node,
            size == 0 ? base.contentBytes() : size,
            content,
            base.contentBytes(),
            overlay,
            base.firstLayer());
  }
}
