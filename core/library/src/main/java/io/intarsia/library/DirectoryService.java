package io.intarsia.library;

import io.intarsia.library.maintenance.DirectoryUsage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.io.IOException;
import java.util.List;

/**
 * The live directory, as other operations see it. It is a service interface, implemented by the
 * module {@code directory}. Each method works whether or not the directory is mounted. Not part of
 * the stable API.
 */
public interface DirectoryService {
  DirectoryUsage usage(LocalServices library) throws IOException;

  /** Removes the versions of deleted files from a mounted directory, so that gc can free them. */
  void releaseDeleted(LocalServices library) throws IOException;

  /** Returns the damage with the paths of the affected files, and adds the directory's own. */
  List<Damage> verify(LocalServices library, List<Damage> found) throws IOException;

  /** Recovers what the directory has lost, after the rest of the store has been repaired. */
  Repaired repair(LocalServices library, List<Damage> found) throws IOException;

  /**
   * @param damagedFiles the number of the directory's own files that were damaged or missing
   * @param lostFiles the files whose latest content was not recovered
   */
  record Repaired(int damagedFiles, List<String> notes, List<String> lostFiles) {}
}
