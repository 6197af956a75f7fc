package io.intarsia.library;

import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** What a client needs to make a version from changes to a stored disk. */
public interface EditService {
  int MAX_PARTS = 1024;

  /** Throws unless the user may add a version to an image now. */
  @Remote(name = "edit-begin", needs = Permission.WRITE)
  void requireCheckIn(String name) throws IOException;

  /**
   * Writes up to {@link #MAX_PARTS} chunks or encoded objects. Each follows its length as a 32-bit
   * integer. The length is -1 for a damaged part, except that damage to the first is an error.
   *
   * @param versions the ids of readable versions that contain them
   * @param names their hexadecimal fingerprints
   * @param maxBytes no further part is sent once this size is reached
   */
  @Remote(name = "edit-parts", needs = Permission.READ)
  void sendParts(
      List<String> versions, List<String> names, boolean areObjects, int maxBytes, OutputStream out)
      throws IOException;

  /**
   * Checks in a {@link io.intarsia.library.checkin.ChangedDisk} of which only the changes can be
   * read.
   *
   * @param changes has one incremental disk. If that has grown, the new space counts as changed
   */
  @Remote(name = "edit-finish", needs = Permission.WRITE)
  CheckInResult checkInChanges(GivenMachine changes, CheckInRequest request, Progress progress)
      throws IOException;
}
