package io.intarsia.maintain.update;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of this host's earlier checks for updates, each with the state of its repositories.
 * They are not in the store, where whoever may add a version could choose what the host fetches.
 * Serves one run, and is thread-safe.
 */
public final class KnownPlans {
  public static final int MAX_INDEX_BYTES = RepositoryIndex.MAX_BYTES;

  /** Bounds the cache, and the effect of anything that the indexes do not show. */
  private static final Duration MAX_AGE = Duration.ofDays(30);

  /** The last line of a complete file. */
  private static final String END = "end";

  private final Path directory;
  private final IoFunction<String, byte[]> download;
  private final boolean rechecks;

  /** The digests that the host or a trusted image has seen in this run; empty after a failure. */
  private final Map<String, String> current = new ConcurrentHashMap<>();

  /**
   * @param download gets a URL, without following redirects
   * @param rechecks whether to disregard what earlier runs have found
   */
  public KnownPlans(Path directory, IoFunction<String, byte[]> download, boolean rechecks) {
    this.rechecks = rechecks;
    this.directory = directory;
    this.download = download;
    deleteOld();
  }

  private void deleteOld() {
    Instant oldest = Instant.now().minus(MAX_AGE);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot delete old checks for updates", e);
    }
  }

  /**
   * The plan that was saved for these inputs, if its repositories are unchanged.
   *
   * @param isTrusted whether the host may fetch the image's URLs
   */
  @Nullable UpdatePlan find(String inputs, boolean isTrusted) {
    try {
      List<String> lines = Files.readAllLines(file(inputs));
      UpdatePlan plan = new UpdatePlan(lines);
      return !rechecks
              && lines.contains(END)
              && plan.isRepeatable()
              && plan.indexes().stream().allMatch(index -> isCurrent(index, isTrusted))
          ? plan
          : null;
    } catch (IOException e) {
      DebugLog.ignored("no earlier check for updates", e);
      return null;
    }
  }

  private boolean isCurrent(RepositoryIndex index, boolean isTrusted) {
    String digest =
        isTrusted && index.isUrl()
            ? current.computeIfAbsent(index.name(), this::fetchDigest)
            : current.get(index.name());
    return index.equals(RepositoryIndex.LOCAL) || index.digest().equals(digest);
  }

  private String fetchDigest(String url) {
    try {
      String content = RawText.of(download.apply(url));
      return RepositoryIndex.mayHaveExpired(content)
          ? ""
          : RepositoryIndex.of(url, content).digest();
    } catch (IOException e) {
      DebugLog.ignored("the host cannot check a repository", e);
      return "";
    }
  }

  /** A failure only costs the next run a check. */
  void save(String inputs, UpdatePlan plan, boolean isTrusted) {
    if (!plan.isRepeatable()) {
      return;
    }
    if (isTrusted) {
      plan.indexes().forEach(index -> current.put(index.name(), index.digest()));
    }
    try {
      CacheTag.add(Files.createDirectories(directory));
      AtomicFile.replace(file(inputs), file -> Files.write(file, plan.with(List.of(END)).lines()));
    } catch (IOException e) {
      DebugLog.ignored("cannot save a check for updates", e);
    }
  }

  private Path file(String inputs) {
    byte[] digest = MessageDigests.sha256().digest(inputs.getBytes(StandardCharsets.UTF_8));
    return directory.resolve(HexFormat.of().formatHex(digest));
  }
}
