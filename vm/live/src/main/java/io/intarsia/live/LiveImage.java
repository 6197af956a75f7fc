package io.intarsia.live;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A live image in a listing.
 *
 * @param name follows the rules of image names; exported as {@code live/NAME}
 * @param base the backing version, {@code NAME@V}; null if it started empty and has no version yet
 * @param writtenBytes space used by its overlay; 0 if that is {@linkplain #knownBytes unknown}
 * @param usedBy the process that has it open, such as {@code process 4711 (intarsia nbd)}, or a
 *     client that may reconnect
 * @param host the host with the overlay; null unless the store is shared
 * @param gone whether that host has sent no recent heartbeat
 * @param running whether {@code intarsia run} has a VM running on it on this host
 * @param vm null if it has not been booted on this host
 * @param writes null if they are unknown, or the store is not shared
 * @param committedAt when its last automatic commit cut the disk; null unless its base has changes
 *     that are in no version
 * @param otherDisks the live images that the store has recorded as belonging to the same VM
 * @param durability null unless the store is a cluster whose database answers
 */
public record LiveImage(
    String name,
    @Nullable String base,
    long virtualBytes,
    long writtenBytes,
    @Nullable String usedBy,
    @Nullable String host,
    boolean gone,
    boolean running,
    @Nullable LiveVm vm,
    @Nullable LiveWrites writes,
    @Nullable Instant committedAt,
    List<String> otherDisks,
    @Nullable LiveDurability durability) {

  /** A live image in a store that is not shared. */
  public LiveImage(
      String name,
      @Nullable String base,
      long virtualBytes,
      long writtenBytes,
      @Nullable String usedBy) {
    this(
        name,
        base,
        virtualBytes,
        writtenBytes,
        usedBy,
        null,
        false,
        false,
        null,
        null,
        null,
        List.of(),
        null);
  }

  /** The size of its uncommitted writes; null if it is unknown. */
  public @Nullable Long knownBytes() {
    return host == null || writes != null || writtenBytes > 0 ? writtenBytes : null;
  }

  /** False only if it is known to have no uncommitted writes. */
  public boolean mayHaveWrites() {
    return writtenBytes > 0 || knownBytes() == null;
  }

  /** The age of its oldest uncommitted write; null if there is none or it is unknown. */
  public @Nullable Duration writtenAge() {
    return writes != null && writes.ageSeconds() != null
        ? Duration.ofSeconds(writes.ageSeconds())
        : null;
  }

  /** Whether discarding it may lose data: uncommitted writes, or automatic commits. */
  public boolean mayHaveChanges() {
    return mayHaveWrites() || committedAt != null;
  }

  /** The time since {@link #committedAt}; null if that is. */
  public @Nullable Duration commitAge() {
    return committedAt == null
        ? null
        : Duration.ofSeconds(Math.max(0, Duration.between(committedAt, Instant.now()).toSeconds()));
  }

  /** See {@link LiveDurability#journalBytes}. */
  public @Nullable Long journalBytes() {
    return durability == null ? null : durability.journalBytes();
  }

  /** See {@link LiveDurability#isJournalInDoubt}. */
  public boolean isJournalInDoubt() {
    return durability != null && durability.isJournalInDoubt();
  }

  /** See {@link LiveWrites#orphaned}. */
  public boolean isOrphaned() {
    return writes != null && writes.orphaned();
  }
}
