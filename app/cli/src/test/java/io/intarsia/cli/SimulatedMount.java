package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.bytes.work.Waits;
import io.intarsia.directory.LiveDirectory;
import io.intarsia.directory.OpenDirectory;
import io.intarsia.directory.background.StoreLimits;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.Tree;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A mounted live directory without the kernel or threads, and with a simulated clock. */
public final class SimulatedMount implements Closeable {
  public final List<String> notes = new CopyOnWriteArrayList<>();

  private final Path store;
  private final AtomicLong nanos = new AtomicLong();
  private @Nullable LocalServices library;
  private @Nullable LiveDirectory directory;

  public SimulatedMount(Path store) {
    this.store = store;
  }

  public SimulatedMount mount() throws IOException {
    LocalServices opened = LocalServices.of(Libraries.open(store));
    try {
      int user = (Integer) Files.getAttribute(store, "unix:uid");
      directory =
          LiveDirectory.open(
              opened,
              new OpenDirectory.Options(user, 0, false, nanos::get, notes::add),
              StoreLimits.DEFAULT);
      library = opened;
      return this;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  public LiveDirectory directory() {
    return Objects.requireNonNull(directory);
  }

  public OpenFiles files() {
    return directory().files();
  }

  /** Lets time pass, and then does the background work. */
  public void pass(Duration time) throws IOException {
    nanos.addAndGet(time.toNanos());
    directory().background().runOnce();
  }

  public @Nullable Node find(String path) throws IOException {
    Node node = files().names().node(Names.TOP);
    for (String name : path.split("/", -1)) {
      node =
          node == null
              ? null
              : new Tree(files().names()).find(node.id(), name.getBytes(StandardCharsets.UTF_8));
    }
    return node;
  }

  public Node create(String name, int mode, int user) throws IOException {
    return new Tree(files().names())
        .create(
            Names.TOP,
            name.getBytes(StandardCharsets.UTF_8),
            new Tree.NewNode(mode, 0, user, 0, 0, null));
  }

  /** Runs an action on a file, which is created if necessary. */
  public <T> T with(String path, IoFunction<FileBytes, T> action) throws IOException {
    FileBytes file = open(path);
    try {
      return action.apply(file);
    } finally {
      files().close(file);
    }
  }

  private FileBytes open(String path) throws IOException {
    Node node = find(path);
    return files().open((node == null ? create(path, Node.FILE | 0644, 0) : node).id());
  }

  /** Keeps a file open until the directory is unmounted, as a VM does. */
  public void hold(String path) throws IOException {
    open(path);
  }

  public void write(String path, long offset, byte[] bytes) throws IOException {
    with(
        path,
        file -> {
          file.write(offset, ByteBuffer.wrap(bytes));
          return file;
        });
  }

  public byte[] read(String path) throws IOException {
    return with(
        path,
        file -> {
          byte[] bytes = new byte[Math.toIntExact(file.size())];
          file.read(0, ByteBuffer.wrap(bytes));
          return bytes;
        });
  }

  public void delete(String name) throws IOException {
    files()
        .unlinked(
            new Tree(files().names()).remove(Names.TOP, name.getBytes(StandardCharsets.UTF_8)));
  }

  public void rename(String from, String to) throws IOException {
    Node replaced =
        new Tree(files().names())
            .rename(
                Names.TOP,
                from.getBytes(StandardCharsets.UTF_8),
                Names.TOP,
                to.getBytes(StandardCharsets.UTF_8),
                0);
    if (replaced != null) {
      files().unlinked(replaced);
    }
  }

  /** The SHA-256 of each regular file, by path. */
  public Map<String, String> digests() throws IOException {
    Map<String, String> digests = new TreeMap<>();
    addDigests(Names.TOP, "", digests);
    return digests;
  }

  private void addDigests(long folder, String prefix, Map<String, String> digests)
      throws IOException {
    for (Tree.Entry entry : new Tree(files().names()).list(folder, 0)) {
      String path = prefix + new String(entry.name(), StandardCharsets.UTF_8);
      if (entry.node().isDirectory()) {
        addDigests(entry.node().id(), path + "/", digests);
      } else {
        digests.put(path, digest(read(path)));
      }
    }
  }

  public static String digest(byte[] bytes) {
    return HexFormat.of().formatHex(MessageDigests.sha256().digest(bytes));
  }

  /** Leaves the directory's files as they are at this instant, without a last checkpoint. */
  public void kill() throws IOException {
    Path root = store.resolve("directory");
    Path saved = store.resolve("tmp/killed");
    copy(root, saved);
    directory().background().close();
    files().names().close(); // so that closing cannot take a checkpoint
    List<String> before = List.copyOf(notes);
    try {
      close();
    } catch (IOException e) {
      notes.retainAll(before);
    }
    FileTrees.delete(root);
    Files.move(saved, root);
  }

  /** Replaces a file or directory with a sparse copy of another. */
  public static void copy(Path from, Path to) throws IOException {
    FileTrees.delete(to);
    Process cp = new ProcessBuilder("cp", "-a", from.toString(), to.toString()).inheritIO().start();
    Waits.await("cp", cp::waitFor);
    assertThat(cp.exitValue()).isZero();
  }

  @Override
  public void close() throws IOException {
    try (LocalServices _ = library;
        LiveDirectory _ = directory) {
      directory = null;
      library = null;
    }
  }
}
