package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitSocketTest {
  @Test
  void listensInDirectoriesOfAnyPathLength(@TempDir Path tmp) throws IOException {
    for (int length = 1; length <= 110; length++) {
      Path directory = Files.createDirectory(tmp.resolve("d".repeat(length)));
      try (CommitSocket socket = CommitSocket.open(directory)) {
        assertThat(socket.path()).exists();
      }
    }
  }
}
