package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.RecordLog;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group, a size or a durability cannot be recorded yet, because running VMs would lose their
 * store.
 */
public final class OlderNodesException extends LibraryException {
  OlderNodesException(List<String> addresses) {
    super(
        "an older release is listed for %s; upgrade it, or remove it with 'intarsia nodes --forget'"
            .formatted(String.join(", ", addresses)));
  }

  /** The nodes and servers that the first such record would lock out. */
  static List<String> find(@Nullable StoreHost host, Catalog catalog) throws IOException {
    return host == null || !catalog.liveGroups().isEmpty()
        ? List.of()
        : host.olderNodes(RecordLog.GROUP_VERSION);
  }
}
