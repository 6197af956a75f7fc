package io.intarsia.directory.recovery;

import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.storing.StoredVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the files whose data is missing. Works while the directory is in use. */
public record FileCheck(Names names, HostFiles host, StoredVersions versions) {
  private static final int BLOCK_BYTES = 4096;

  public boolean has(StoredContent content) throws IOException {
    return content.version() == 0
        ? host.size(content.written()) == content.size()
        : versions.find(content.version(), content.manifest()) != null;
  }

  /** Whether a file has a content, and that exists. */
  public boolean hasContent(Node node) throws IOException {
    return node.bytes().content() != 0
        && has(new NodeContents(names).content(node.bytes().content()));
  }

  /** Whether the host file or overlay exists, or is not needed. */
  public boolean hasWritten(Node node) {
    Node.Bytes bytes = node.bytes();
    if (bytes.written() == 0) {
      return true;
    }
    return bytes.content() == 0
        ? node.size() == 0 || host.has(bytes.written())
        : hasLayer(bytes.written(), bytes.firstLayer());
  }

  boolean hasLayer(long overlay, int number) {
    Path layer = host.path(overlay).resolve(Integer.toString(number));
    return Stream.of("blocks", "data-0")
        .allMatch(file -> layer.resolve(file).toFile().length() >= BLOCK_BYTES);
  }

  /** The files that cannot be read, in the order of their creation. */
  public List<Node> unreadable() throws IOException {
    NodeQueries nodes = new NodeQueries(names);
    Set<Long> suspects = new TreeSet<>();
    nodes.written(batch ->
        batch.stream().filter(node -> !hasWritten(node)).forEach(node -> suspects.add(node.id())));
    for (StoredContent content : new NodeContents(names).all()) {
      if (!has(content)) {
        nodes.backedBy(content.id()).forEach(node -> suspects.add(node.id()));
      }
    }
    List<Node> unreadable = new ArrayList<>();
    for (long id : suspects) {
      Node node = names.find(id); // again, since its data may have moved meanwhile
      if (node != null
          && node.links() > 0
          && (!hasWritten(node) || (node.bytes().content() != 0 && !hasContent(node)))) {
        unreadable.add(node);
      }
    }
    return unreadable;
  }
}
