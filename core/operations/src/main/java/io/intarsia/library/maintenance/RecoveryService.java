package io.intarsia.library.maintenance;

import io.intarsia.library.history.ArrivalRetention;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.util.List;

/** Keeps single versions recoverable. */
public interface RecoveryService {
  /** A version, and the damage that affects it; none if the version is intact. */
  record Verified(String image, int version, VerifyResult result) {}

  /**
   * Reads and checks all that a version needs, and marks damage as a full verification does. Needs
   * only the permission to read the image.
   */
  @Remote(name = "verify-version", needs = Permission.READ)
  Verified verify(ImageReference version, Progress progress) throws IOException;

  /**
   * Exempts a version from retention and removal, or ends that. Needs {@code admin} permission on
   * the image. Returns the version's name and number.
   */
  @Remote(name = "protect", needs = Permission.OWNER)
  ImageReference setProtected(ImageReference version, boolean isProtected) throws IOException;

  /**
   * The versions of an image that an {@link ArrivalRetention} lets expire, except those that are
   * still in use. Changes nothing, and needs only the permission to read the image.
   */
  @Remote(name = "plan-by-arrival", needs = Permission.READ)
  RemoveResult planByArrival(String name, Retention periods, long withinSeconds) throws IOException;

  /** Removes a version, whose data gc then keeps for 48 hours unless space is short. */
  @Remote(name = "remove-with-grace", needs = Permission.OWNER)
  void removeWithGrace(ImageReference version) throws IOException;

  /**
   * Brings back a removed version that gc has kept, even if damaged. Returns its name and number.
   */
  @Remote(name = "undelete", needs = Permission.OWNER)
  ImageReference undelete(ImageReference version, Progress progress) throws IOException;

  /**
   * Lets the next gc free removed versions, regardless of {@code undelete.days} and grace periods.
   */
  @Remote(name = "purge", needs = Permission.OWNER)
  void purge(String name, List<Integer> versions) throws IOException;

  /**
   * Ends the hold that follows the loss of records, and returns how many were lost. Only for
   * administrators. If a lost record has not been discarded yet, this call discards it and throws,
   * so that the store can be checked during the hold; a second call ends the hold.
   */
  @Remote(name = "accept-lost-records", needs = Permission.ADMINISTRATOR)
  long acceptLostRecords() throws IOException;
}
