package io.intarsia.mirror.read;

import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Read access to the files of a mirror. Each call is one attempt. Its text is the name to show.
 * Thread-safe.
 */
public interface MirrorSource extends AutoCloseable {
  /** The folders of immutable files, which are listed only when they are needed. */
  List<String> DATA_FOLDERS =
      List.of(
          StoreFile.PACK.folder(),
          StoreFile.PARITY.folder(),
          StoreFile.SEGMENT.folder(),
          StoreFile.MANIFEST_COPY.folder());

  /** A listed file; {@code time} tells apart the contents that a name has had, and may be empty. */
  record Listed(long size, String time) {}

  /** A part of a listed file. */
  record Range(String file, long fileSize, long position, int length) {}

  /** Lists the files outside {@link #DATA_FOLDERS} and {@code records/}, by their paths. */
  Map<String, Listed> listMetadata() throws IOException;

  /** Lists the records and their copies, by their paths. */
  Map<String, Listed> listRecords() throws IOException;

  /** The sizes of those of a few files that exist, without a listing. */
  Map<String, Long> lookUp(List<String> files) throws IOException;

  /** The sizes of all files below a folder, by the last parts of their paths. */
  Map<String, Long> list(String folder) throws IOException;

  /** Reads a range, or fewer bytes if the transfer ends early. */
  byte[] read(String file, long position, int length) throws IOException;

  /**
   * Reads a whole file. If it no longer has this size, the call fails or returns another length.
   */
  byte[] readAll(String file, int size) throws IOException;

  /**
   * Throws the reason why a range of a listed file cannot be read; returns if it can be read now.
   *
   * @param similar other ranges, which are at least as hard for the network to deliver
   * @throws io.intarsia.store.error.UnreadableException if the file is damaged
   * @throws ArchivedException if it must be thawed
   */
  void explainFailure(Range range, List<Range> similar) throws IOException;

  /** How many requests the storage accepts at once. */
  int transfers() throws IOException;

  /** Discards connections, and what they remember about files. */
  default void reconnect() {}

  @Override
  default void close() {}
}
