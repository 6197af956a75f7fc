package io.intarsia.bytes.file;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ByteSourceContract;
import io.intarsia.bytes.SparseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Runs the contract on the tmpfs that every Linux system has at {@code /dev/shm}. */
class MemoryFileSourceTest extends ByteSourceContract {
  private final List<Path> files = new ArrayList<>();

  @Override
  protected ByteSource create(byte[] model) throws IOException {
    Path file = Files.createTempFile(Path.of("/dev/shm"), "intarsia-", ".test");
    files.add(file);
    return FileSource.open(SparseFiles.write(file, model));
  }

  @AfterEach
  void deleteFiles() throws IOException {
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
