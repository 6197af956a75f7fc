package io.intarsia.maintain.rebase.changes;

import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.extract.PosixAcl;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file's mode and owner.
 *
 * @param attributes ACLs, capabilities and the like, by name; no labels or signatures
 */
record Permissions(int mode, long uid, long gid, Map<String, String> attributes) {
  static final String CAPABILITIES = "security.capability";

  private static final int SET_ID = 06000;
  private static final int READABLE_BY_ALL = 0444;
  private static final Set<String> OF_CONTENT =
      Set.of("security.selinux", "security.ima", "security.evm");

  static Permissions of(DirectoryEntry entry) {
    Map<String, String> attributes = new TreeMap<>();
    for (Xattr each : entry.xattrs()) {
      attributes.put(SystemFiles.text(each.name()), SystemFiles.text(each.value()));
    }
    attributes.keySet().removeAll(OF_CONTENT);
    return new Permissions(entry.mode(), entry.uid(), entry.gid(), attributes);
  }

  static Permissions of(FileStatus status) {
    return new Permissions(status.permissions(), status.uid(), status.gid(), Map.of());
  }

  /** Whether a file had capabilities, and still exists without them. */
  static boolean lostCapabilities(@Nullable DirectoryEntry before, @Nullable DirectoryEntry after) {
    return before != null
        && after != null
        && of(before).attributes.containsKey(CAPABILITIES)
        && !of(after).attributes.containsKey(CAPABILITIES);
  }

  /** Whether these are what nearly all files of packages have. */
  boolean areOrdinary() {
    return (mode == 0644 || mode == 0755) && belongToRoot() && attributes.isEmpty();
  }

  boolean belongToRoot() {
    return uid == 0 && gid == 0;
  }

  boolean haveSameOwner(Permissions other) {
    return uid == other.uid && gid == other.gid;
  }

  boolean include(Permissions wanted) {
    return mode == wanted.mode
        && haveSameOwner(wanted)
        && attributes.entrySet().containsAll(wanted.attributes.entrySet());
  }

  /** Whether they restrict a file that had ordinary permissions, as a security fix may. */
  boolean restrict(Permissions before) {
    return before.areOrdinary() && (!belongToRoot() || (mode & READABLE_BY_ALL) != READABLE_BY_ALL);
  }

  boolean lackSetIdOf(Permissions before) {
    return (before.mode & SET_ID & ~mode) != 0;
  }

  /** Changing the owner clears set-ID bits and capabilities, so it comes first. */
  void apply(ImageFiles files, String path, Permissions now) throws IOException {
    int[] unsupported = {SystemCallException.EPERM, SystemCallException.EOPNOTSUPP};
    if (!haveSameOwner(now)) {
      files.attempt(unsupported, Call.CHOWN, path, uid, gid);
    }
    files.attempt(unsupported, Call.CHMOD, path, mode);
    for (Map.Entry<String, String> each : attributes.entrySet()) {
      byte[] value = SystemFiles.bytes(each.getValue());
      value = PosixAcl.isAcl(each.getKey()) ? PosixAcl.forKernel(value) : value;
      files.attempt(unsupported, Call.SETXATTR, path, SystemFiles.bytes(each.getKey()), value, 0);
    }
  }
}
