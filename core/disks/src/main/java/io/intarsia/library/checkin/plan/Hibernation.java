package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hibernated systems that can still resume. Each needs all of its swap space, and holds the
 * state of its mounted file systems in memory, whatever their allocation maps say.
 */
final class Hibernation {
  private static final Set<String> WINDOWS_TYPES = Set.of("ntfs", "vfat", "exfat");

  /** How hiberfil.sys begins: hibernated, resuming, and "hibernate once, resume many". */
  private static final Set<String> WINDOWS_MAGICS = Set.of("hibr", "rstr", "horm");

  private static final int MAGIC_BYTES = 4;

  private @Nullable String linux;
  private @Nullable String windows;

  void addSwapArea(DiskRegion region) {
    linux = region.name();
  }

  void addFile(SpecialFiles.JunkFile file) throws IOException {
    if (file.swap() != null) {
      linux = file.where();
    } else if (mayHoldWindows(file)) {
      windows = file.where();
    }
  }

  private static boolean mayHoldWindows(SpecialFiles.JunkFile file) throws IOException {
    try (ByteSource content = file.fileSystem().open(file.inode())) {
      String magic = new String(content.read(0, MAGIC_BYTES), StandardCharsets.ISO_8859_1);
      return WINDOWS_MAGICS.contains(magic.toLowerCase(Locale.ROOT));
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      return true;
    }
  }

  /** Throws if a hibernated system may be using the region. */
  void requireUnused(RegionPlan plan) throws UnsupportedException {
    boolean suitsWindows = plan.signature() != null && WINDOWS_TYPES.contains(plan.signature());
    String image = linux == null && suitsWindows ? windows : linux;
    if (image != null) {
      throw new UnsupportedException(
          plan.region().name(), "the system that is hibernated in " + image + " may need it");
    }
  }
}
