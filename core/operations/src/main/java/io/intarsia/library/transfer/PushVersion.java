package io.intarsia.library.transfer;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies a version from one store to another. The caller relays between the two, and either may be
 * remote, so the same code serves both directions. Not thread-safe.
 */
public final class PushVersion {
  /** A version may share data with several others. */
  private static final int MAX_COMMON = 3;

  /** gc may free the transferred data before the version is committed. */
  private static final int MAX_ATTEMPTS = 4;

  private final Transfer from;
  private final Transfer to;
  private final Progress progress;
  private final RateLimit limit;
  private boolean keepsDefault;
  private @Nullable ReleaseRequest release;
  private @Nullable Instant sharedTime;
  private long sentChunks;
  private long sentBytes;
  private long knownChunks;

  public PushVersion(Transfer from, Transfer to, Progress progress) {
    this(from, to, progress, RateLimit.NONE);
  }

  public PushVersion(Transfer from, Transfer to, Progress progress, RateLimit limit) {
    this.limit = limit;
    this.from = from;
    this.to = to;
    this.progress = progress;
  }

  /** Sets whether the receiver pins its current default version before it adds this one. */
  public PushVersion keepingDefault(boolean keeps) {
    keepsDefault = keeps;
    return this;
  }

  /** Has the receiver check the version against its own history, instead of copying its state. */
  public PushVersion releasing(ReleaseRequest request) {
    release = request;
    return this;
  }

  /**
   * Names a version of the image that the receiver has, by its check-in time. Otherwise the
   * receiver recognizes the image only if it has one of the {@linkplain SentVersion#siblings
   * nearest versions}.
   */
  public PushVersion sharing(@Nullable Instant created) {
    sharedTime = created;
    return this;
  }

  /** Sends a version, renamed unless {@code name} is null. A rerun resumes the transfer. */
  public PushResult run(ImageReference version, @Nullable String name) throws IOException {
    Offer offer = from.offer(version);
    PushResult result = run(offer, name);
    sendOptions(name == null ? offer.version().image() : name, offer.options());
    return result;
  }

  /** Sends a version without the saved options of its image. */
  PushResult runAlone(ImageReference version) throws IOException {
    return run(from.offer(version), null);
  }

  /** The versions are worth having even if the receiver refuses these. */
  void sendOptions(String image, @Nullable ImageOptions options) throws IOException {
    String notSent = "the saved options of '" + image + "' were not transferred: ";
    try {
      if (options != null && !to.adoptOptions(image, options)) {
        progress.note(notSent + "those at the destination are newer, or were saved there");
      }
    } catch (NotAllowedException e) {
      progress.note(notSent + e.getMessage());
    }
  }

  PushResult run(Offer offer, @Nullable String name) throws IOException {
    SentVersion sent =
        offer
            .version()
            .with(sharedTime, release == null ? null : release.withHistory(offer.history()));
    Set<String> candidates = new LinkedHashSet<>(List.of(sent.id()));
    candidates.addAll(offer.similar());
    List<String> common = common(candidates);
    String destinationName = name == null ? sent.image() : name;
    for (int attempt = 1; ; attempt++) {
      boolean isSent = false;
      try {
        if (!common.contains(sent.id())) {
          send(offer, common);
        }
        isSent = true;
        Received received =
            keepsDefault || sent.isHeldBack()
                ? to.finishKeepingDefault(sent, common, destinationName, progress)
                : to.finish(sent, common, destinationName, progress);
        return new PushResult(received, sentChunks, sentBytes, knownChunks);
      } catch (IOException e) {
        DebugLog.event("an attempt to push a version failed: {}", e);
        List<String> before = common;
        // The receiver may have found that a common version is damaged.
        common = commonAfter(e, candidates);
        if (attempt == MAX_ATTEMPTS
            || (common.containsAll(before) && !(isSent && isMissing(sent.id(), common)))) {
          throw e;
        }
      }
    }
  }

  private List<String> common(Set<String> candidates) throws IOException {
    List<String> known = to.known(List.copyOf(candidates));
    return known.subList(0, Math.min(known.size(), MAX_COMMON));
  }

  private List<String> commonAfter(IOException failure, Set<String> candidates) throws IOException {
    try {
      return common(candidates);
    } catch (IOException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private void send(Offer offer, List<String> common) throws IOException {
    String version = offer.version().id();
    try (SpooledStream groups = SpooledStream.of(out -> from.needed(version, common, out))) {
      sendMissing(offer, common, groups);
    }
  }

  /** Whether the receiver has lost part of a version that was sent. */
  private boolean isMissing(String version, List<String> common) throws IOException {
    return !missing(common, List.of(Fingerprint.parse(version))).isEmpty();
  }

  private void sendMissing(Offer offer, List<String> common, SpooledStream groups)
      throws IOException {
    String version = offer.version().id();
    progress.begin("sending", bytes(groups));
    try (DataInputStream in = groups.read()) {
      List<Group> call = new ArrayList<>();
      long bytes = 0;
      int names = 0;
      for (Group group = Group.read(in); group != null; group = Group.read(in)) {
        int items = group.items().size();
        if (!call.isEmpty()
            && (bytes + group.bytes() > Transfer.CALL_BYTES
                || names + items > Transfer.MAX_NAMES)) {
          sendMissing(version, common, call);
          call.clear();
          bytes = 0;
          names = 0;
        }
        call.add(group);
        bytes += group.bytes();
        names += items;
      }
      sendMissing(version, common, call);
    } finally {
      progress.end();
    }
  }

  private static long bytes(SpooledStream groups) throws IOException {
    long bytes = 0;
    try (DataInputStream in = groups.read()) {
      for (Group group = Group.read(in); group != null; group = Group.read(in)) {
        bytes += group.bytes();
      }
    }
    return bytes;
  }

  private void sendMissing(String version, List<String> common, List<Group> groups)
      throws IOException {
    List<Fingerprint> names = new ArrayList<>();
    groups.forEach(group -> group.items().forEach(item -> names.add(item.name())));
    Set<Fingerprint> missing = missing(common, names);
    ByteArrayOutputStream wanted = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(wanted);
    boolean isAny = false;
    for (Group group : groups) {
      // a name that occurs in two groups is sent once
      List<Group.Item> items =
          group.items().stream().filter(item -> missing.remove(item.name())).toList();
      if (group.kind() != Group.Kind.OBJECTS) {
        sentChunks += items.size();
        knownChunks += group.items().size() - items.size();
      }
      if (!items.isEmpty()) {
        group.with(items).write(out);
        isAny = true;
      }
    }
    Group.writeEnd(out);
    long plainBytes = groups.stream().mapToLong(Group::bytes).sum();
    long transferred = 0;
    if (isAny) {
      transferred =
          Pipe.run(
              batches ->
                  from.send(
                      version, common, new ByteArrayInputStream(wanted.toByteArray()), batches),
              batches -> to.put(common, batches),
              bytes -> {
                limit.acquire(bytes);
                progress.advance(bytes);
              });
      sentBytes += transferred;
    }
    progress.advance(Math.max(0, plainBytes - transferred)); // known data and compression
  }

  /** Asks which of some names the receiver lacks. */
  private Set<Fingerprint> missing(List<String> common, List<Fingerprint> names)
      throws IOException {
    Set<Fingerprint> missing = new LinkedHashSet<>();
    for (int from = 0; from < names.size(); from += Transfer.MAX_NAMES) {
      List<Fingerprint> asked =
          names.subList(from, Math.min(names.size(), from + Transfer.MAX_NAMES));
      byte[] bytes = new byte[asked.size() * Fingerprint.LENGTH];
      for (int i = 0; i < asked.size(); i++) {
        asked.get(i).write(bytes, i * Fingerprint.LENGTH);
      }
      limit.acquire(bytes.length);
      byte[] bits = to.missing(common, new ByteArrayInputStream(bytes));
      sentBytes += bytes.length;
      for (int i = 0; i < asked.size(); i++) {
        if (i / Byte.SIZE < bits.length && (bits[i / Byte.SIZE] >> i % Byte.SIZE & 1) != 0) {
          missing.add(asked.get(i));
        }
      }
    }
    return missing;
  }
}
