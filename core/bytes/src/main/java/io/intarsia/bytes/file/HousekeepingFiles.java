package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/**
 * The entries that file systems, NAS devices, desktops and synchronization tools add to
 * directories. A directory with nothing else counts as empty. They belong to other programs and are
 * often unreadable, so they are never opened, changed or deleted.
 */
public final class HousekeepingFiles {
  private static final Set<String> NAMES =
      words(
          // Linux file systems and quotas
          "lost+found aquota.user aquota.group aquota.project quota.user quota.group .reiserfs_priv",
          // snapshots: ZFS, snapper, NetApp, CephFS, EMC
          ".zfs .snapshots .snapshot ~snapshot .snap .ckpt",
          // NetApp, TrueNAS, Nexenta, Isilon, Lustre, GlusterFS
          ".copy_offload .vsadmin .windows .apple .$extend .ifsvar .lustre .glusterfs .trashcan",
          // Synology
          "@eadir #recycle #snapshot @tmp @sharebin @sharesnap .synologyworkingdirectory",
          // QNAP
          "@recycle @recently-snapshot @transcode .system .qpkg",
          // Samba and Netatalk
          ".recycle .recyclebin .deleted .streams .appledb .appledesktop .appledouble",
          // macOS
          ".ds_store .fseventsd .temporaryitems .apdisk .localized .volumeicon.icns",
          // Windows
          "$recycle.bin recycler recycled thumbs.db desktop.ini",
          // Syncthing and Resilio
          ".stfolder .stignore .stversions .sync",
          // markers for desktops and backup programs
          ".directory .hidden .nomedia .nobackup .keep .gitkeep cachedir.tag");

  private static final Set<String> PHRASES =
      Set.of("system volume information", "network trash folder", "temporary items");

  private static final Set<String> PREFIXES =
      words(
          "@syno .@ ._ .trash .spotlight- .documentrevisions- .metadata_never_index .com.apple.",
          "found.0 .syncthing. .dropbox",
          // open files that were deleted
          ".nfs .smbdelete .__smb .fuse_hidden");

  private HousekeepingFiles() {}

  private static Set<String> words(String... lines) {
    return Set.of(String.join(" ", lines).split(" ", -1));
  }

  /** Whether a file name is one of them. Case is ignored, as on most shares. */
  public static boolean matches(String name) {
    if (name.isEmpty() || Character.isDigit(name.charAt(0))) {
      return false; // most files of a store
    }
    String lower = name.toLowerCase(Locale.ROOT);
    for (String prefix : PREFIXES) {
      if (lower.startsWith(prefix)) {
        return true;
      }
    }
    return NAMES.contains(lower) || PHRASES.contains(lower);
  }

  /** Whether the last element of a path is one of them. */
  public static boolean matches(Path entry) {
    return matches(String.valueOf(entry.getFileName()));
  }

  /** Lists the other entries of a directory. */
  @SuppressWarnings("StreamResourceLeak") // the caller closes it
  public static DirectoryStream<Path> listOthers(Path directory) throws IOException {
    return Files.newDirectoryStream(directory, entry -> !matches(entry));
  }

  /** Whether a directory has any other entry. */
  public static boolean hasOthers(Path directory) throws IOException {
    try (DirectoryStream<Path> entries = listOthers(directory)) {
      return entries.iterator().hasNext();
    }
  }
}
