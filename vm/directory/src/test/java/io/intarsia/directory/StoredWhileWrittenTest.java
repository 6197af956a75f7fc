package io.intarsia.directory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.intarsia.bytes.ByteSource;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.names.Tree;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads return what was written, whether the data is still in a host file or already stored. */
class StoredWhileWrittenTest {
  private static final int FILES = 3;
  private static final int STEPS = 150;

  /** Above the minimum size for storing a file, so that all code paths are exercised. */
  private static final int MAX_BYTES = 3 << 20;

  @TempDir private Path temporary;
  private LocalServices library;
  private OpenDirectory directory;
  private Names names;
  private OpenFiles files;
  private FileStorer storer;

  @BeforeEach
  void create() throws IOException {
    library = LocalServices.of(Libraries.create(temporary.resolve("store"), 16 << 10));
    open();
  }

  private void open() throws IOException {
    directory =
        OpenDirectory.open(
            library, new OpenDirectory.Options(0, 0, false, System::nanoTime, _ -> {}));
    assertThat(directory.warnings()).isEmpty();
    files = directory.files();
    names = files.names();
    storer = directory.checkpoints().storer();
  }

  @AfterEach
  void close() throws IOException {
    directory.close();
    library.close();
  }

  /** The expected contents of a file. */
  private static final class Model {
    final long node;
    byte[] bytes = new byte[0];

    Model(long node) {
      this.node = node;
    }

    void grow(int size) {
      if (size > bytes.length) {
        bytes = Arrays.copyOf(bytes, size);
      }
    }
  }

  @Test
  void matchesTheModelUnderRandomOperations() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("-Dintarsia.seed=" + seed);
    Random random = new Random(seed);
    List<Model> models = new ArrayList<>();
    Tree tree = new Tree(names);
    for (int i = 0; i < FILES; i++) {
      byte[] name = {(byte) ('a' + i)};
      models.add(
          new Model(
              tree.create(Names.TOP, name, new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null))
                  .id()));
    }
    for (int step = 0; step < STEPS; step++) {
      Model model = models.get(random.nextInt(FILES));
      FileBytes file = files.open(model.node);
      String operation = step(random, model, file, models);
      assertThat(read(file)).as("step " + step + ", " + operation).isEqualTo(model.bytes);
      files.close(file);
      if (random.nextInt(60) == 0) {
        directory.close();
        open();
      }
    }
  }

  private String step(Random random, Model model, FileBytes file, List<Model> models)
      throws IOException {
    int size = model.bytes.length;
    return switch (random.nextInt(10)) {
      case 0 -> {
        int to = random.nextInt(4) == 0 ? 0 : random.nextInt(MAX_BYTES);
        file.truncate(to);
        model.bytes = Arrays.copyOf(model.bytes, to);
        yield "truncated";
      }
      case 1 -> {
        storer.store(model.node);
        yield "stored";
      }
      case 2 -> {
        int offset = random.nextInt(size + 1);
        int length = random.nextInt(size - offset + 1);
        file.zero(offset, length);
        Arrays.fill(model.bytes, offset, offset + length, (byte) 0);
        yield "zeroed";
      }
      case 3 -> {
        Model other = models.get(random.nextInt(FILES));
        FileBytes from = files.open(other.node);
        int offset = size <= other.bytes.length ? size : 0;
        if (other.node != model.node && file.clones().adopt(from, offset, other.bytes.length)) {
          model.grow(other.bytes.length);
          System.arraycopy(other.bytes, offset, model.bytes, offset, other.bytes.length - offset);
        }
        files.close(from);
        yield "copied";
      }
      default -> {
        int offset = random.nextInt(MAX_BYTES);
        byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 100 : 1 << 20)];
        random.nextBytes(bytes);
        file.write(offset, ByteBuffer.wrap(bytes));
        model.grow(offset + bytes.length);
        System.arraycopy(bytes, 0, model.bytes, offset, bytes.length);
        yield "written";
      }
    };
  }

  private static byte[] read(FileBytes file) throws IOException {
    ByteBuffer all = ByteBuffer.allocate((int) file.size() + 10);
    int length = file.read(0, all);
    assertThat(length).isEqualTo((int) file.size());
    return Arrays.copyOf(all.array(), length);
  }

  @Test
  void deduplicatesIdenticalFiles() throws IOException {
    Tree tree = new Tree(names);
    byte[] bytes = new byte[2 << 20];
    new Random(1).nextBytes(bytes);
    long[] stored = new long[2];
    for (int i = 0; i < 2; i++) {
      byte[] name = {(byte) ('a' + i)};
      long node =
          tree.create(Names.TOP, name, new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null)).id();
      FileBytes file = files.open(node);
      file.write(0, ByteBuffer.wrap(bytes));
      files.close(file);
      storer.store(node);
      directory.checkpoints().unusedFiles().delete();
      stored[i] = StoreBackend.of(library.directory()).storedBytes("packs/");
    }
    assertThat(stored[0]).isGreaterThan(bytes.length);
    assertThat(stored[1] - stored[0]).isLessThan(bytes.length / 20);
    assertThat(files.host().directory()).isEmptyDirectory();
    assertThat(library.list()).isEmpty(); // hidden from users
  }

  /** The writer numbers the files in turn, so at no instant is one ahead of an earlier one. */
  @Test
  void checkpointHasAllOpenFilesFromOneInstant() throws Exception {
    List<FileBytes> open = new ArrayList<>();
    for (int size : new int[] {2 << 20, 2 << 20, 100}) {
      byte[] name = {(byte) ('a' + open.size())};
      var node = new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null);
      open.add(files.open(new Tree(names).create(Names.TOP, name, node).id()));
      open.getLast().write(0, ByteBuffer.allocate(size));
    }
    AtomicBoolean isDone = new AtomicBoolean();
    FutureTask<Long> writer =
        new FutureTask<>(() -> {
          long turn = 0;
          while (!isDone.get()) {
            turn++;
            for (FileBytes file : open) {
              file.write(0, ByteBuffer.allocate(Long.BYTES).putLong(0, turn));
            }
          }
          return turn;
        });
    Thread.ofPlatform().start(writer);
    try {
      for (int round = 0; round < 3; round++) { // first in host files, then in overlays
        assertThat(directory.checkpoints().takeComplete()).isEmpty();
        List<Long> turns = turnsInCheckpoint(open);
        assertThat(turns).isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(turns.getFirst() - turns.getLast()).isLessThanOrEqualTo(1);
      }
    } finally {
      isDone.set(true);
      assertThat(writer.get()).isPositive();
    }
  }

  private List<Long> turnsInCheckpoint(List<FileBytes> open) throws IOException {
    List<Long> turns = new ArrayList<>();
    try (DirectoryCheckpoint saved =
        requireNonNull(
            DirectoryCheckpoint.open(directory.checkpoints().checkpoints(), temporary))) {
      for (FileBytes file : open) {
        Slot slot = saved.slot(file.node());
        if (slot != null) {
          turns.add(ByteBuffer.wrap(saved.read(slot)).getLong());
          continue;
        }
        long content = saved.names().node(file.node()).bytes().content();
        String manifest = new NodeContents(saved.names()).content(content).manifest();
        try (ByteSource disk = directory.checkpoints().contents().library().openDisk(manifest, 0)) {
          turns.add(ByteBuffer.wrap(disk.read(0, Long.BYTES)).getLong());
        }
      }
    }
    return turns;
  }

  @Test
  void missingFileDoesNotBlockStoringOthers() throws IOException {
    Tree tree = new Tree(names);
    long node =
        tree.create(
                Names.TOP, new byte[] {'a'}, new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null))
            .id();
    assertThatThrownBy(() -> storer.store(node + 1)).isInstanceOf(ErrnoException.class);
    assertTimeoutPreemptively(
        Duration.ofSeconds(20),
        () -> {
          storer.store(node);
        });
  }
}
