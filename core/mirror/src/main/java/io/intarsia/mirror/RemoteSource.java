package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a mirror through rclone for a restore. */
record RemoteSource(Remote remote) implements MirrorRestore.Source {
  /** The unit that crypt authenticates, and a multiple of any sector size. */
  private static final int BLOCK_BYTES = 64 << 10;

  /** Each takes a request, and strains a failing disk. */
  private static final int MAX_BAD_BLOCKS = 16;

  @Override
  public Map<String, Long> list(int depth) throws IOException {
    Map<String, Long> files = remote.list(depth);
    remote.disks().requireNoLinks();
    return files;
  }

  @Override
  public Map<String, String> download(List<String> files, Path to, int transfers, Progress progress)
      throws IOException {
    return remote.reader().download(files, to, transfers, progress);
  }

  @Override
  public void downloadIncoming(String file, Path to) throws IOException {
    remote.child(Layout.INCOMING).reader().download(List.of(file), to, 1, Progress.none());
  }

  @Override
  public long salvage(String file, long bytes, Path to) throws IOException {
    Path copy = to.resolve(file);
    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
    Files.write(copy, new byte[0]);
    long readBytes = 0;
    int badBlocks = 0;
    for (long at = 0; at < bytes && badBlocks < MAX_BAD_BLOCKS; at = Files.size(copy)) {
      Map<String, String> error = remote.reader().append(file, copy);
      readBytes += Files.size(copy) - at;
      if (Files.size(copy) == at) {
        int gap = (int) Math.min(bytes - at, BLOCK_BYTES - at % BLOCK_BYTES);
        Files.write(copy, new byte[gap], StandardOpenOption.APPEND);
        if (++badBlocks == MAX_BAD_BLOCKS || at + gap == bytes) {
          // No later read shows that the remote is still there.
          new FailedReads(remote, error.isEmpty() ? Map.of(file, "the file ends early") : error)
              .requireAvailable();
        }
      }
    }
    if (readBytes == 0) {
      Files.delete(copy);
    }
    return readBytes;
  }

  @Override
  public void disconnect() {
    remote.disconnect();
  }

  @Override
  public String toString() {
    return remote.toString();
  }
}
