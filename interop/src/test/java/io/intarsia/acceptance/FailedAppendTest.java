package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.PendingWrites;
import io.intarsia.directory.files.StoredFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.Tree;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An append in the live directory fails midway although there is free space, as under a quota. */
@Tag("root")
class FailedAppendTest {
  private static final int APPENDED_BYTES = 1 << 20;
  private static final StoredFiles NOTHING_STORED =
      _ -> {
        throw new AssertionError();
      };

  @TempDir Path directory = Path.of("");

  @ParameterizedTest(name = "in an overlay: {0}")
  @ValueSource(booleans = {false, true})
  void leavesNothingBeyondTheEndOfTheFile(boolean hasOverlay) {
    Kernel.required();
    Kernel.mounted(
        Path.of("small"),
        "tmpfs",
        "size=512K",
        small -> {
          try {
            append(small, hasOverlay);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void append(Path small, boolean hasOverlay) throws IOException {
    HostFiles host = new HostFiles(Files.createDirectory(directory.resolve("written")));
    try (Names names = Names.create(directory.resolve("names.db"), "i", 0, 0);
        OpenFiles files =
            new OpenFiles(names, host, NOTHING_STORED, new PendingWrites(System::nanoTime))) {
      Tree.NewNode newFile = new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null);
      long node = new Tree(names).create(Names.TOP, new byte[] {'a'}, newFile).id();
      FileBytes created = files.open(node);
      created.write(0, ByteBuffer.wrap(new byte[] {1}));
      if (hasOverlay) {
        created.snapshots().freeze();
      }
      created.write(1, ByteBuffer.wrap(new byte[] {2}));
      files.close(created);
      files.closeUnused();
      Path data = directory.resolve("written/" + names.node(node).bytes().written());
      Tool.run("mv", data, small.resolve("data"));
      Files.createSymbolicLink(data, small.resolve("data"));

      FileBytes file = files.open(node);
      byte[] bytes = new byte[APPENDED_BYTES];
      Arrays.fill(bytes, (byte) 3);
      assertThatThrownBy(() -> file.write(2, ByteBuffer.wrap(bytes)))
          .isInstanceOf(IOException.class);
      assertThat(file.size()).isEqualTo(2);
      file.truncate(APPENDED_BYTES);
      file.read(0, ByteBuffer.wrap(bytes));
      assertThat(Arrays.mismatch(bytes, Arrays.copyOf(new byte[] {1, 2}, APPENDED_BYTES)))
          .isEqualTo(-1);
    }
  }
}
