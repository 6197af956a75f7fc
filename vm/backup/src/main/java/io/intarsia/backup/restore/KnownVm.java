package io.intarsia.backup.restore;

import io.intarsia.library.backup.BackupStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one VM in one image.
 *
 * @param original the UUID of the VM of which it is a restored copy; otherwise empty
 * @param host null unless the backup list names this image for the VM
 * @param imageId higher for images that were created later
 * @param version the VM's newest backup in the image
 * @param first the time of the image's oldest version
 * @param last the time of {@code version}
 * @param laterVms the number of other VMs that have a newer backup in the image
 */
record KnownVm(
    String name,
    String uuid,
    String original,
    @Nullable String host,
    String image,
    long imageId,
    int version,
    Instant first,
    Instant last,
    int laterVms) {

  boolean matches(String word) {
    return name.equals(word) || uuid.equalsIgnoreCase(word) || image.equals(word);
  }

  /**
   * Whether this VM took over the name of another one, whose backups ended before its own began.
   */
  boolean replaced(KnownVm other) {
    return name.equals(other.name)
        && (host == null || other.host == null || host.equals(other.host))
        && (image.equals(other.image) ? laterVms < other.laterVms : first.isAfter(other.last));
  }

  /** Whether this is a copy of another VM, and that one's backups have not ended long before. */
  boolean yieldsTo(KnownVm other) {
    return original.equalsIgnoreCase(other.uuid)
        && !last.isAfter(other.last.plus(BackupStatus.USUAL_MAX_AGE));
  }

  @Override
  public String toString() {
    return "%s@%d (%s, UUID %s%s)"
        .formatted(
            image,
            version,
            last.truncatedTo(ChronoUnit.SECONDS),
            uuid,
            host == null ? "" : ", host " + host);
  }
}
