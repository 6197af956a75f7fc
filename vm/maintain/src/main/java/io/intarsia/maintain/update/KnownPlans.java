package io.intarsia.maintain.update;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * The results of this host's earlier checks for updates, and whether they still hold. They are not
 * in the store, where whoever may add a version could choose what the host fetches. Serves one run,
 * and is thread-safe.
 */
public final class KnownPlans {
  public static final int MAX_INDEX_BYTES = RepositoryIndex.MAX_BYTES;

  /** The image that is mounted to check some sources for all others. */
  private record Claim(String inputs, CountDownLatch finished) {}

  private final PlanFiles files;
  private final IoFunction<String, byte[]> download;
  private final boolean rechecks;

  /** The digests of the indexes that the host has fetched, by URL; empty after a failure. */
  private final Map<String, String> fetched = new ConcurrentHashMap<>();

  /** The states that trusted images have confirmed in this run, by their sources. */
  private final Map<String, String> states = new ConcurrentHashMap<>();

  private final Map<String, Claim> claims = new ConcurrentHashMap<>();

  /**
   * @param download gets a URL, without following redirects
   * @param rechecks whether to disregard what earlier runs have found
   */
  public KnownPlans(Path directory, IoFunction<String, byte[]> download, boolean rechecks) {
    this.files = new PlanFiles(directory);
    this.download = download;
    this.rechecks = rechecks;
  }

  /**
   * The plan that was saved for these inputs, if its repositories are unchanged. After a null,
   * others may wait until the caller has called {@link #save} or {@link #finish}.
   *
   * @param isTrusted whether the host may fetch the image's URLs, and others may rely on its check
   */
  @Nullable UpdatePlan find(String inputs, boolean isTrusted) throws IOException {
    UpdatePlan plan = rechecks ? UpdatePlan.UNKNOWN : files.read(inputs);
    if (!plan.isRepeatable()) {
      return null;
    }
    String sources = plan.value("sources");
    if (!states.containsKey(sources) && hasSameIndexes(plan, isTrusted)) {
      confirm(plan, isTrusted);
      return plan;
    }
    Claim own = new Claim(inputs, new CountDownLatch(1));
    Claim other =
        isTrusted && !states.containsKey(sources)
            ? claims.putIfAbsent(sources, own)
            : claims.get(sources);
    if (other != null) {
      Waits.await("another image's check for updates", other.finished::await);
    }
    return plan.value("state").equals(states.get(sources)) ? plan : null;
  }

  private boolean hasSameIndexes(UpdatePlan plan, boolean isTrusted) {
    List<String> indexes = plan.values("index");
    return !indexes.isEmpty()
        && indexes.stream()
            .allMatch(index -> {
              String[] fields = index.split(" ", 2);
              String url = fields[fields.length - 1];
              return index.equals(UpdatePlan.LOCAL)
                  || fields[0].equals(
                      isTrusted
                          ? fetched.computeIfAbsent(url, this::fetchDigest)
                          : fetched.get(url));
            });
  }

  private String fetchDigest(String url) {
    RepositoryIndex index = fetch(url);
    // apt prefers an InRelease file, which a repository may have got since.
    return index == null
            || index.mayHaveExpired()
            || (url.endsWith("/Release")
                && fetch(url.replaceFirst("Release$", "InRelease")) != null)
        ? ""
        : index.digest();
  }

  private @Nullable RepositoryIndex fetch(String url) {
    try {
      return new RepositoryIndex(RawText.of(download.apply(url)));
    } catch (IOException e) {
      DebugLog.ignored("the host cannot fetch a repository's index", e);
      return null;
    }
  }

  private void confirm(UpdatePlan plan, boolean isTrusted) {
    if (isTrusted && plan.isRepeatable() && !plan.value("sources").equals(UpdatePlan.LOCAL)) {
      states.put(plan.value("sources"), plan.value("state"));
    }
  }

  /** For a check that begins. If it fails, the earlier plan must not return. */
  void forget(String inputs) {
    files.delete(inputs);
  }

  void save(String inputs, UpdatePlan plan, boolean isTrusted) {
    confirm(plan, isTrusted);
    if (plan.isRepeatable()) {
      files.write(inputs, plan);
    }
    finish(inputs);
  }

  /** Ends the wait of others for the check of these inputs. */
  void finish(String inputs) {
    for (Claim claim : claims.values()) {
      if (claim.inputs.equals(inputs)) {
        claim.finished.countDown();
      }
    }
  }
}
