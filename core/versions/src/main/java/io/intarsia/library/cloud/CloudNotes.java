package io.intarsia.library.cloud;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;

/** The notes by which log records tell the cloud where they come from. */
public final class CloudNotes {
  /** Marks a removal or a change of access. */
  public static final String BY_CLOUD = "openstack";

  /** Marks a grant to all users that, like {@code access.default}, admits only accounts. */
  public static final String DEFAULT_ACCESS = "default-access";

  private static final String UPLOAD = "openstack-upload ";

  private CloudNotes() {}

  /** Marks the check-in of an image's data. */
  public static String upload(String id) {
    return UPLOAD + id;
  }

  public static boolean isUpload(String note) {
    return note.startsWith(UPLOAD);
  }

  /** Whether a grant admits all accounts, but no project, as {@code access.default} does. */
  static boolean isDefault(VersionRecord entry, AccessGrant grant) {
    return grant.subject().equals(ProjectNames.EVERYBODY)
        && (entry.change() instanceof CatalogChange.VersionAdded
            || entry.notes().contains(DEFAULT_ACCESS));
  }

  /** Whether a record adds the data of an OpenStack image of this store. */
  static boolean isUpload(VersionRecord entry, CloudFiles files) throws IOException {
    for (String note : entry.notes()) {
      if (isUpload(note) && files.isTaken(note.substring(UPLOAD.length()))) {
        return true;
      }
    }
    return false;
  }
}
