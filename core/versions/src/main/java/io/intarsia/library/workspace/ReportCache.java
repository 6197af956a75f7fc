package io.intarsia.library.workspace;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.spare.ServiceStore;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each user's reports on the whole library until the next record is written, so that a web
 * page need not visit every image. Only for display, and for immutable results. Thread-safe.
 */
public final class ReportCache {
  private static final int MAX_REPORTS = 64;

  private final RecentlyUsed<Key, Entry> reports = new RecentlyUsed<>(MAX_REPORTS);

  private record Key(Principal user, Object name) {
    // The generated methods would add to the start-up time of 'list'.
    @Override
    public int hashCode() {
      return user.name().hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && user.equals(key.user) && name.equals(key.name);
    }
  }

  private record Entry(List<Object> inputs, SoftReference<Object> report) {}

  /**
   * Returns a report, and computes it if necessary.
   *
   * @param name identifies the report, and thus its type
   * @param inputs whatever it depends on besides the records and the user's permissions
   */
  @SuppressWarnings("unchecked")
  public <T> T get(Workspace workspace, Object name, Object inputs, Workspaces.Call<T> report)
      throws IOException {
    Key key = new Key(workspace.permissions().principal(), name);
    List<Object> current =
        List.of(
            workspace.read(CatalogSnapshot::stamp),
            key.user.administrator() ? "" : cloudStamp(workspace),
            inputs);
    Entry entry = reports.known(key);
    Object known = entry != null && entry.inputs.equals(current) ? entry.report.get() : null;
    if (known != null) {
      return (T) known;
    }
    T computed = report.run(workspace);
    reports.put(key, new Entry(current, new SoftReference<>(computed)));
    return computed;
  }

  /**
   * A value that changes with the OpenStack images, which can hide versions without a record. In a
   * store without an inventory, it never repeats.
   */
  public static Object cloudStamp(Workspace workspace) throws IOException {
    if (!workspace.read(catalog -> workspace.cloud(catalog).exists())) {
      return "";
    }
    ServiceStore files =
        ServiceStore.of(workspace.location(), workspace.keys().blobs(workspace.location().blobs()));
    return files.copies() == ServiceStore.Copies.MAINTAINED && files.inventory().isTrusted()
        ? files.inventory().stamps()
        : new Object();
  }
}
