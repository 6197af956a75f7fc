package io.intarsia.store.heal;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;

/** Repairs packs in place from parity, and adds parity to existing packs. Needs no keys. */
public final class PackHealing {
  private static final int STEP = 4 << 20;

  private PackHealing() {}

  public enum Outcome {
    /** The pack matches its parity. */
    SOUND,
    /** The pack was damaged and is fully repaired. */
    HEALED,
    /** The damage exceeds the parity; the rest was repaired. */
    DAMAGED,
    /** The parity is missing, damaged or for different contents. */
    UNPROTECTED
  }

  /**
   * Whether an intact pack has usable parity. Its start and end identify its contents, since they
   * hold all checksums or the encryption salt. With {@code whole}, reads all of the parity.
   */
  public static boolean isProtected(BlobStore raw, String pack, boolean whole) throws IOException {
    try (HealFile file = HealFile.open(raw, HealFile.key(pack));
        Blob stored = raw.open(pack);
        HealedBlob measured = new HealedBlob(stored, file, () -> {})) {
      return stored.size() == file.packLength()
          && measured.hasValidEnds()
          && (!whole || file.isIntact());
    } catch (NoSuchFileException | StoreException e) {
      return false;
    }
  }

  /**
   * Restores a pack's original bytes, so references stay valid. Requires the gc lock.
   *
   * @param changes false for a dry run
   * @throws NoSuchFileException if the pack is missing
   */
  public static Outcome heal(BlobStore raw, String pack, boolean changes) throws IOException {
    if (!raw.exists(pack)) {
      throw new NoSuchFileException(pack);
    }
    Blob stored = raw.open(pack);
    HealFile file;
    try {
      file = HealFile.open(raw, HealFile.key(pack));
    } catch (NoSuchFileException | StoreException e) {
      stored.close();
      return Outcome.UNPROTECTED;
    } catch (IOException | RuntimeException | Error e) {
      stored.close();
      throw e;
    }
    boolean isFileIntact;
    Outcome outcome;
    try (HealedBlob healed = new HealedBlob(stored, file, () -> {})) {
      if (isOther(stored, healed)) {
        return Outcome.UNPROTECTED;
      }
      read(healed, (_, _) -> {});
      boolean same = stored.size() == healed.size() && healed.healed() == 0;
      outcome = healed.lost() > 0 ? Outcome.DAMAGED : same ? Outcome.SOUND : Outcome.HEALED;
      if (changes && !same && (healed.healed() > 0 || healed.lost() == 0)) {
        try (BlobWriter writer = raw.restore(pack)) {
          read(healed, (bytes, count) -> writer.write(bytes, 0, count));
          writer.commit();
        }
      }
      isFileIntact = !changes || file.isIntact();
    }
    if (!isFileIntact && outcome != Outcome.DAMAGED) {
      measure(raw, pack);
    }
    return outcome;
  }

  /** Whether an early release re-encrypted the file in place, leaving a valid but new header. */
  private static boolean isOther(Blob stored, HealedBlob healed) throws IOException {
    int checksumAt = 56;
    byte[] header = new byte[checksumAt + 8];
    byte[] measured = new byte[header.length];
    if (Math.min(stored.size(), healed.size()) < header.length) {
      return false;
    }
    try {
      stored.read(0, header, 0, header.length);
    } catch (UnreadableException e) {
      return false;
    }
    healed.read(0, measured, 0, measured.length);
    return TwinCrc.of(header, 0, checksumAt) == LittleEndian.i64(header, checksumAt)
        && !Arrays.equals(header, measured);
  }

  /** Writes or replaces the parity of a pack, which must be intact. */
  public static void measure(BlobStore raw, String pack) throws IOException {
    try (Blob blob = raw.open(pack)) {
      ParityEncoder measuring = new ParityEncoder(blob.size());
      read(blob, (bytes, count) -> measuring.add(bytes, 0, count));
      measuring.write(raw, HealFile.key(pack));
    }
  }

  private interface Sink {
    void accept(byte[] bytes, int count) throws IOException;
  }

  private static void read(Blob blob, Sink sink) throws IOException {
    long size = blob.size();
    byte[] step = new byte[(int) Math.min(STEP, size)];
    for (long at = 0; at < size; at += step.length) {
      int count = (int) Math.min(step.length, size - at);
      blob.read(at, step, 0, count);
      sink.accept(step, count);
    }
  }
}
