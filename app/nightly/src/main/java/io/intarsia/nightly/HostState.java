package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this host remembers about a store, outside the store. Specified in
 * docs/internals/formats/nightly.md.
 */
public final class HostState {
  private final Path directory;
  private final String name;

  public HostState(NightlySettings settings) {
    this.directory = RememberedRuns.directory(settings.environment());
    this.name = RememberedRuns.id(settings.store().location());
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

  /** Lines of a key and a value, each URL-encoded. */
  Map<String, String> readMap(String suffix) throws IOException {
    Map<String, String> map = new TreeMap<>();
    for (String line : read(suffix)) {
      try {
        List<String> words =
            Stream.of(line.split(" ", 2))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        map.put(words.getFirst(), words.getLast());
      } catch (IllegalArgumentException e) {
        DebugLog.ignored("a line of the host's state is damaged", e);
      }
    }
    return map;
  }

  void writeMap(String suffix, Map<String, String> map) throws IOException {
    List<String> lines = new ArrayList<>();
    map.forEach((key, value) ->
        lines.add(
            URLEncoder.encode(key, StandardCharsets.UTF_8)
                + " "
                + URLEncoder.encode(value, StandardCharsets.UTF_8)));
    write(suffix, lines);
  }

  /** When the job's last complete push to a destination began; null if that is unknown. */
  public @Nullable Instant pushed(String destination) throws IOException {
    String seconds = readMap(".pushed").getOrDefault(Passwords.hidden(destination), "");
    return seconds.matches("\\d{1,12}") ? Instant.ofEpochSecond(Long.parseLong(seconds)) : null;
  }

  void setPushed(String destination, Instant time) throws IOException {
    Map<String, String> times = readMap(".pushed");
    times.put(Passwords.hidden(destination), Long.toString(time.getEpochSecond()));
    writeMap(".pushed", times);
  }

  List<String> read(String suffix) throws IOException {
    Path file = directory.resolve(name + suffix);
    try {
      return Files.isDirectory(directory)
          ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
          : List.of();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  void write(String suffix, List<String> lines) throws IOException {
    if (!lines.equals(read(suffix))) {
      Path draft = Files.createDirectories(directory).resolve(name + suffix + ".new");
      OpenOption[] options = {
        StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC
      };
      AtomicFile.replace(
          directory.resolve(name + suffix), draft, _ -> Files.write(draft, lines, options));
    }
  }
}
