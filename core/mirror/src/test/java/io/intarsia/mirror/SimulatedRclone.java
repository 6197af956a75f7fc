package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A remote in memory. Like rclone, it takes a request for each file or directory, and works in any
 * order unless it is given one. {@link RemoteContractTest} compares the two.
 *
 * @param files by their full paths
 * @param isBucket whether a move is a copy and a deletion, instead of a rename
 * @param mayDelete whether the credentials allow deletions, and thus moves
 * @param request called before each request, with its verb and path
 */
record SimulatedRclone(
    NavigableMap<String, byte[]> files,
    boolean isBucket,
    boolean mayDelete,
    Random random,
    Consumer<String> request)
    implements RemoteSession, RemoteSession.Requests {
  static final String ROOT = "far:mirror/";

  Remote remote() {
    return new Remote(new Rclone(Map.of(), Rclone.STALL), ROOT, _ -> this);
  }

  @Override
  public Backend backend() {
    return new Backend(!isBucket, false, isBucket, !isBucket, false, null);
  }

  @Override
  public JsonNode configuration() {
    return MissingNode.getInstance();
  }

  @Override
  public Map<String, String> forEach(List<String> items, Pace pace, Progress progress, Task task) {
    List<String> order = new ArrayList<>(items);
    if (!pace.isOrdered()) {
      Collections.sort(order);
      Collections.shuffle(order, random);
    }
    Map<String, String> errors = new LinkedHashMap<>();
    for (String item : order) {
      try {
        if (errors.size() < (pace.isOrdered() ? 1 : MAX_ERRORS)) {
          task.run(this, item);
        }
      } catch (IOException e) {
        errors.put(item, String.valueOf(e.getMessage()));
      }
    }
    return errors;
  }

  @Override
  public void refresh() {}

  @Override
  public void disconnect() {}

  @Override
  public List<Entry> list(String directory, boolean isRecursive, @Nullable String hash) {
    String prefix = Remote.join(directory, "");
    send("list", prefix);
    Set<Entry> entries = new LinkedHashSet<>();
    below(prefix)
        .forEach((file, bytes) -> {
          int end = file.indexOf('/', prefix.length()) + 1;
          String name = file.substring(prefix.length(), end == 0 ? file.length() : end);
          entries.add(new Entry(name, end == 0 ? bytes.length : -1, "", ""));
        });
    return List.copyOf(entries);
  }

  @Override
  public @Nullable Entry lookUp(String file, @Nullable String hash) {
    byte[] bytes = fetch(file);
    return bytes == null
        ? null
        : new Entry(file.substring(file.lastIndexOf('/') + 1), bytes.length, "", "");
  }

  @Override
  public List<Entry> listStorageClasses(String directory) throws IOException {
    throw new IOException("not S3");
  }

  @Override
  public boolean read(String file, long offset, OutputStream to) throws IOException {
    byte[] bytes = fetch(file);
    if (bytes != null) {
      to.write(bytes, (int) offset, bytes.length - (int) offset);
    }
    return bytes != null;
  }

  @Override
  public boolean copy(String from, String to, Existing existing) throws IOException {
    if (!to.startsWith(ROOT)) {
      byte[] bytes = fetch(from);
      if (bytes != null) {
        Path.of(to).toFile().getParentFile().mkdirs();
        Files.write(Path.of(to), bytes);
      }
      return bytes != null;
    }
    byte[] local = Files.exists(Path.of(from)) ? Files.readAllBytes(Path.of(from)) : null;
    send("write", to);
    byte[] bytes = local == null ? files.get(from) : local;
    if (bytes != null) {
      files.put(to, bytes);
    }
    return bytes != null;
  }

  @Override
  public void downloadListed(String directory, List<String> names, Path to, int transfers)
      throws IOException {
    for (String name : names) {
      copy(Remote.join(directory, name), to.resolve(name).toString(), Existing.KEEP_IF_SAME);
    }
  }

  @Override
  public boolean move(String from, String to, Existing existing) throws IOException {
    requireDeletable();
    if (existing == Existing.KEEP && files.containsKey(to)) {
      return files.containsKey(from);
    }
    boolean exists = copy(from, to, existing);
    if (exists && isBucket) {
      send("delete", from);
    }
    files.remove(from);
    return exists;
  }

  @Override
  public void delete(String file) throws IOException {
    requireDeletable();
    send("delete", file);
    files.remove(file);
  }

  @Override
  public void purge(String directory) throws IOException {
    for (String file : List.copyOf(below(Remote.join(directory, "")).keySet())) {
      delete(file);
    }
  }

  @Override
  public void removeEmpty(String directory, boolean isRecursive) {}

  private void requireDeletable() throws IOException {
    if (!mayDelete) {
      throw new IOException("AccessDenied");
    }
  }

  private byte @Nullable [] fetch(String file) {
    send("read", file);
    return files.get(file);
  }

  private Map<String, byte[]> below(String directory) {
    return files.subMap(directory, directory + Character.MAX_VALUE);
  }

  private void send(String verb, String path) {
    request.accept(verb + " " + path.substring(ROOT.length()));
  }
}
