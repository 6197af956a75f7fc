package io.intarsia.maintain.edit;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.checkin.assemble.ImagePreview;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.BootRequirements;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.List;

/**
 * Refuses a change after which a system no longer finds its root file system or a required mount.
 * It reads the disks themselves, which must not be mounted, so it does not matter how they were
 * changed.
 */
public final class BootGuard {
  private static final int MAX_SHOWN = 4;

  private final IoSupplier<BootRequirements> disks;
  private final BootRequirements before;

  private BootGuard(IoSupplier<BootRequirements> disks) throws IOException {
    this.disks = disks;
    this.before = disks.get();
  }

  /** To be called before the live image is changed. */
  public static BootGuard of(LiveImages images, TemporaryImage live) throws IOException {
    return new BootGuard(() -> {
      try (ByteSource disk = images.open(live.name())) {
        return examine(List.of(disk));
      }
    });
  }

  static BootGuard of(List<ByteSource> disks) throws IOException {
    return new BootGuard(() -> examine(disks));
  }

  private static BootRequirements examine(List<ByteSource> disks) throws IOException {
    try {
      ImagePreview preview = new ImagePreview(disks);
      return BootRequirements.of(preview.reader(), preview.image());
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      DebugLog.ignored("cannot read the guest's system", e); // the edit may be meant to repair it
      return BootRequirements.none();
    }
  }

  /** Throws {@link BadChangeException} if the changes have broken the system. */
  public void requireStillBootable() throws IOException {
    List<String> problems = disks.get().brokenSince(before);
    if (!problems.isEmpty()) {
      throw new BadChangeException(
          "the change would make the image unbootable: "
              + String.join("; ", problems.stream().limit(MAX_SHOWN).toList())
              + ". The image was not changed. Refer to the devices that 'intarsia show' lists, or give a mount on another disk the option nofail");
    }
  }
}
