package io.intarsia.directory.files;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.directory.names.NodeContents;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The data that several open files had at one instant, such as the disks of a VM.
 *
 * @param large by node
 * @param small the bytes of the files that are too small to be stored singly, by node
 */
public record FileCut(Map<Long, FileSnapshots.Cut> large, Map<Long, byte[]> small) {
  public static final FileCut NONE = new FileCut(Map.of(), Map.of());

  /** Further small files are left out. */
  private static final long MAX_SMALL_BYTES = 32 << 20;

  /**
   * Holds up writes while it runs, so only one thread at a time may call it. Leaves out the files
   * that fail.
   */
  public static FileCut of(List<FileBytes> files) {
    for (FileBytes file : files) {
      if (file.size() >= NodeContents.MIN_STORED_BYTES) {
        attempt(file::sync); // most of the work, while others can still write
      }
    }
    FileCut cut = new FileCut(new HashMap<>(), new HashMap<>());
    List<FileBytes> locked = new ArrayList<>();
    try {
      for (FileBytes file : files) {
        attempt(() -> {
          file.storage().lock();
          locked.add(file);
        });
      }
      long smallBytes = 0;
      for (FileBytes file : locked) {
        if (file.size() >= NodeContents.MIN_STORED_BYTES) {
          attempt(() -> cut.large.put(file.node(), file.snapshots().cut()));
        } else if (smallBytes < MAX_SMALL_BYTES) {
          smallBytes += file.size();
          attempt(() -> cut.small.put(file.node(), file.snapshots().readAll(Integer.MAX_VALUE)));
        }
      }
    } finally {
      locked.forEach(file -> file.storage().unlock());
    }
    return cut;
  }

  private static void attempt(IoAction action) {
    try {
      action.run();
    } catch (IOException e) {
      DebugLog.retry("cannot take a file together with the others", e);
    }
  }
}
