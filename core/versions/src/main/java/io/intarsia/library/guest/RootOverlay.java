package io.intarsia.library.guest;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.squashfs.SquashfsOverlay;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lays OpenWrt's writable overlay over its squashfs root. The overlay follows the squashfs in the
 * same partition, or has a partition named {@code rootfs_data}.
 */
record RootOverlay(MergedTree reader, StoredImage image) {
  private static final String LABEL = "rootfs_data";
  private static final int MAX_SETTINGS_BYTES = 1 << 16;

  /** A section of {@code /etc/config/fstab} that mounts another device as the root or overlay. */
  private static final Pattern EXTROOT =
      Pattern.compile("(?m)^[ \\t]*option[ \\t]+target[ \\t]+['\"]?/(overlay)?['\"]?[ \\t]*$");

  private static final Pattern DISABLED = Pattern.compile("option[ \\t]+enabled[ \\t]+['\"]?0");

  /** Whether a place may have an overlay. */
  static boolean isLower(StoredPlace place) {
    FileSystemManifest fs = place.fileSystem();
    return fs != null && fs.type().equals("squashfs") && place.kind() != StoredPlace.Kind.FILE;
  }

  static boolean isOverlay(StoredPlace place) {
    return place.type().equals(SquashfsOverlay.TYPE) || LABEL.equals(place.label());
  }

  private @Nullable StoredPlace overlayOf(StoredPlace lower) {
    StoredPlace behind = image.place(SquashfsOverlay.name(lower.name()));
    return behind != null
        ? behind
        : image.places().stream()
            .filter(place -> LABEL.equals(place.label()))
            .findFirst()
            .orElse(null);
  }

  /** Returns the root with the overlay's changes, or with the reason why they are missing. */
  Root apply(Root root) throws IOException {
    StoredPlace lower = Objects.requireNonNull(image.place(root.named().partition()));
    if (!isLower(lower)) {
      return root;
    }
    StoredPlace overlay = overlayOf(lower);
    if (overlay == null) {
      return hasUnlistedOverlay(lower)
          ? uncertain(root, "an earlier release did not index its overlay; run 'intarsia reindex'")
          : root;
    }
    FileSystemManifest fs = overlay.fileSystem();
    if (fs == null) { // without a signature, the first boot has yet to format it
      return overlay.signature() == null
          ? root
          : uncertain(root, "the changes in its overlay " + overlay.name() + " were not read");
    }
    try {
      return merge(root, fs, overlay);
    } catch (LibraryException e) {
      return uncertain(
          root, "its overlay " + overlay.name() + " was not applied: " + e.getMessage());
    }
  }

  private Root merge(Root root, FileSystemManifest overlay, StoredPlace place) throws IOException {
    DirectoryEntry upper = find(overlay, "/upper");
    if (upper == null || upper.type() != FileType.DIRECTORY) {
      return find(overlay, "/etc") == null
          ? root
          : uncertain(root, "its overlay " + place.name() + " has no directory named upper");
    }
    if (isPending(overlay)) {
      return uncertain(
          root, "the next boot erases its overlay " + place.name() + ", which is incomplete");
    }
    FileSystemManifest lower = root.named().fileSystem();
    FileSystemManifest fs =
        new FileSystemManifest(
            lower.type(),
            lower.uuid(),
            lower.label(),
            lower.blockSize(),
            lower.reader(),
            reader.merge(lower.root(), upper),
            lower.files(),
            lower.directories(),
            lower.notes(),
            List.of(),
            null,
            null); // changing a file breaks its hard links
    Root merged =
        new Root(
            new Named(root.named().partition(), fs),
            new SystemRoot(MountedPath.top(fs).path(), Map.of()),
            place.name());
    return hasExtroot(fs)
        ? uncertain(merged, "its /etc/config/fstab moves the overlay to another device (extroot)")
        : merged;
  }

  /** The first boot links {@code .fs_state} to 1, and to 2 once it has finished. */
  private boolean isPending(FileSystemManifest overlay) throws IOException {
    byte[] path = "/.fs_state".getBytes(StandardCharsets.UTF_8);
    TreePath state = PathWalk.findIn(reader::readObject, overlay, path, false);
    return state != null && Arrays.equals(state.entry().target(), new byte[] {'1'});
  }

  private boolean hasExtroot(FileSystemManifest fs) throws IOException {
    DirectoryEntry file = find(fs, "/etc/config/fstab");
    return file != null
        && Stream.of(
                ContentBytes.text(reader, file, MAX_SETTINGS_BYTES).split("(?m)^config\\b", -1))
            .anyMatch(
                section -> EXTROOT.matcher(section).find() && !DISABLED.matcher(section).find());
  }

  private @Nullable DirectoryEntry find(FileSystemManifest fs, String path) throws IOException {
    TreePath found =
        PathWalk.findIn(reader::readObject, fs, path.getBytes(StandardCharsets.UTF_8), true);
    return found == null ? null : found.entry();
  }

  private boolean hasUnlistedOverlay(StoredPlace lower) throws IOException {
    Long offset = lower.offset();
    if (offset == null || lower.kind() != StoredPlace.Kind.PARTITION) {
      return false;
    }
    try (ByteSource disk = image.disks().get(lower.disk()).open(lower.name(), reader)) {
      long length = Math.min(lower.length(), disk.size() - offset);
      return SquashfsOverlay.find(disk.slice(lower.name(), offset, length)) != null;
    } catch (DamagedException | MissingChunkException e) {
      return false; // the files that are intact stay readable
    }
  }

  private static Root uncertain(Root root, String reason) {
    SystemRoot system = root.system();
    system =
        system == null
            ? new SystemRoot(MountedPath.top(root.named().fileSystem()).path(), Map.of())
            : system;
    return new Root(root.named(), system.uncertain(reason), root.overlay());
  }
}
