package io.intarsia.library.extract;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Xattr;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Access control lists. ext4 stores them as version 1 ({@code struct ext4_acl_entry},
 * fs/ext4/acl.h: tag, permissions, and an id only where the tag has one); the kernel takes version
 * 2 ({@code struct posix_acl_xattr_entry}: always an id).
 */
public final class PosixAcl {
  private static final int STORED_VERSION = 1;
  private static final int KERNEL_VERSION = 2;
  private static final int HEADER_BYTES = 4;
  private static final int SHORT_ENTRY_BYTES = 4;
  private static final int ENTRY_BYTES = 8;
  private static final int TAG_USER = 2;
  private static final int TAG_GROUP = 8;

  private PosixAcl() {}

  public static boolean isAcl(String attribute) {
    return attribute.equals("system.posix_acl_access")
        || attribute.equals("system.posix_acl_default");
  }

  /** Replaces the IDs in a stored list. Any other attribute stays as it is. */
  public static Xattr renumber(Xattr attribute, Map<Long, Long> users, Map<Long, Long> groups) {
    if (!isAcl(new String(attribute.name(), StandardCharsets.ISO_8859_1))) {
      return attribute;
    }
    byte[] list = attribute.value().clone();
    for (int at = HEADER_BYTES; at + ENTRY_BYTES <= list.length; ) {
      boolean hasId = list[at] == TAG_USER || list[at] == TAG_GROUP;
      if (hasId) {
        long id = LittleEndian.u32(list, at + SHORT_ENTRY_BYTES);
        long other = (list[at] == TAG_USER ? users : groups).getOrDefault(id, id);
        LittleEndian.put32(list, at + SHORT_ENTRY_BYTES, (int) other);
      }
      at += hasId || list[0] == KERNEL_VERSION ? ENTRY_BYTES : SHORT_ENTRY_BYTES;
    }
    return new Xattr(attribute.name(), list);
  }

  /** The form that the kernel takes; a value that is no stored list stays as it is. */
  public static byte[] forKernel(byte[] stored) {
    if (stored.length < HEADER_BYTES || LittleEndian.i32(stored, 0) != STORED_VERSION) {
      return stored;
    }
    byte[] list = new byte[HEADER_BYTES + stored.length / SHORT_ENTRY_BYTES * ENTRY_BYTES];
    list[0] = KERNEL_VERSION;
    int length = HEADER_BYTES;
    int at = HEADER_BYTES;
    while (at < stored.length) {
      boolean hasId = stored[at] == TAG_USER || stored[at] == TAG_GROUP;
      int bytes = hasId ? ENTRY_BYTES : SHORT_ENTRY_BYTES;
      if (at + bytes > stored.length) {
        return stored;
      }
      System.arraycopy(stored, at, list, length, bytes);
      if (!hasId) {
        Arrays.fill(list, length + SHORT_ENTRY_BYTES, length + ENTRY_BYTES, (byte) 0xFF);
      }
      length += ENTRY_BYTES;
      at += bytes;
    }
    return Arrays.copyOf(list, length);
  }
}
