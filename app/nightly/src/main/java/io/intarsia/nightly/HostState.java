package io.intarsia.nightly;

import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * What this host remembers about a store, outside the store. Specified in
 * docs/internals/formats/nightly.md.
 */
public final class HostState {
  private final Path directory;
  private final String name;

  public HostState(NightlySettings settings) {
    String home = settings.environment().getOrDefault("HOME", System.getProperty("user.home"));
    byte[] store = settings.store().location().getBytes(StandardCharsets.UTF_8);
    this.directory = Path.of(home, ".local/state/intarsia/nightly");
    this.name = UUID.nameUUIDFromBytes(store).toString();
  }

  /** The ID of the store that the job last used at this location; empty if there was none. */
  public String storeId() throws IOException {
    return String.join("", read(".store"));
  }

  void setStoreId(String id) throws IOException {
    write(".store", List.of(id));
  }

  /** Makes the job accept any store at this location. */
  public void forgetStore() throws IOException {
    Files.deleteIfExists(directory.resolve(name + ".store"));
  }

  /** The UUIDs of the VMs that were transient when the job last saw them. */
  List<String> transientVms() throws IOException {
    return read(".transient");
  }

  void setTransientVms(Collection<String> uuids) throws IOException {
    write(".transient", uuids.stream().sorted().toList());
  }

  private List<String> read(String suffix) throws IOException {
    Path file = directory.resolve(name + suffix);
    try {
      return Files.isDirectory(directory)
          ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
          : List.of();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private void write(String suffix, List<String> lines) throws IOException {
    if (!lines.equals(read(suffix))) {
      Path draft = Files.createDirectories(directory).resolve(name + ".new");
      Files.write(
          draft,
          lines,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC);
      Files.move(draft, directory.resolve(name + suffix), StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
