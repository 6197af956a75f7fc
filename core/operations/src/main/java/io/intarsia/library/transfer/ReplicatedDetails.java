package io.intarsia.library.transfer;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the details that replication last applied to each image, so that later runs update
 * their own changes but preserve local ones.
 */
record ReplicatedDetails(ServiceFiles files) {
  private static final String NAME = "mirrored";

  /** Whether an image's details are unchanged since they were last replicated. */
  boolean isUntouched(ReplicatedImage now) throws IOException {
    return digest(now).equals(read(files.read(NAME)).get(digest(now.name())));
  }

  /** Records the details that replication has applied. */
  void note(ReplicatedImage now) throws IOException {
    files.change(
        NAME,
        before -> {
          Map<String, String> notes = read(before);
          notes.put(digest(now.name()), digest(now));
          StringBuilder text = new StringBuilder("{");
          notes.forEach((name, state) -> {
            text.append(text.length() == 1 ? "\n" : ",\n");
            text.append('"').append(name).append("\":\"").append(state).append('"');
          });
          return text.append("\n}").toString();
        });
  }

  /** A JSON object of digests, each on a line of its own. */
  private static Map<String, String> read(@Nullable String text) {
    Map<String, String> notes = new TreeMap<>();
    if (text != null) {
      text.lines()
          .map(line -> line.split("\"", -1))
          .filter(parts -> parts.length >= 5)
          .forEach(parts -> notes.put(parts[1], parts[3]));
    }
    return notes;
  }

  private static String digest(ReplicatedImage image) {
    ReplicatedImage details = image.withoutVersions();
    return digest(
        details.owner()
            + "\0"
            + details.chosenDefault()
            + details.locked()
            + details.lock()
            + "\0"
            + details.description()
            + "\0"
            + new TreeMap<>(details.labels())
            + new TreeMap<>(details.access()));
  }

  private static String digest(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(bytes, 0, bytes.length).toString();
  }
}
