package io.intarsia.directory.storing;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.catalog.Version;
import io.intarsia.directory.files.Sealed;
import io.intarsia.directory.files.StoredFiles;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.view.OpenDisk;
import java.io.Closeable;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The versions of a hidden image. The library acts as the user that owns it. */
public record StoredVersions(LocalServices library, String image)
    implements StoredFiles, Closeable {
  private static final String FILE = "file ";

  /** The node that a version was stored for; 0 if it does not say. */
  public static long node(Version version) {
    String message = String.valueOf(version.message());
    return message.matches(FILE + "\\d{1,18}")
        ? Long.parseLong(message.substring(FILE.length()))
        : 0;
  }

  /** Opens a library for the image's owner. */
  public static StoredVersions of(LocalServices library, String image) {
    return new StoredVersions(library.forUser(new Principal(image)), image);
  }

  public static String manifest(Version version) {
    return HexFormat.of().formatHex(version.manifest());
  }

  public static int number(Version version) {
    return (int) version.id().number();
  }

  /** The content that a version holds, without an id. */
  public static StoredContent content(Version version) {
    return new StoredContent(
        0,
        0,
        number(version),
        manifest(version),
        version.sizes().virtualBytes(),
        version.sizes().dataBytes());
  }

  /** Those that are not removed, oldest first. */
  public List<Version> all() throws IOException {
    return library.serviceImages().versions(image);
  }

  public int nextNumber() throws IOException {
    return library.serviceImages().nextVersion(image);
  }

  /**
   * The version with this number, if it has this manifest or had it before a repair. A number alone
   * may mean other data, as in a copy of the store that lacks the last records.
   */
  public @Nullable Version find(int number, String manifest) throws IOException {
    Version found = find(new ImageReference(image, number));
    if (found == null || manifest(found).equals(manifest)) {
      return found;
    }
    Version repaired = find(new ImageReference(manifest, null));
    return repaired != null && manifest(repaired).equals(manifest(found)) ? found : null;
  }

  private @Nullable Version find(ImageReference reference) throws IOException {
    try {
      return library.version(reference).version();
    } catch (NoSuchVersionException e) {
      return null;
    }
  }

  /** The current manifest of a content. */
  private String require(StoredContent content) throws IOException {
    Version version = find(content.version(), content.manifest());
    if (version == null) {
      throw new IOException("the store lacks the file's data; unmount, and run 'intarsia repair'");
    }
    return manifest(version);
  }

  @Override
  public ByteSource open(StoredContent content) throws IOException {
    try {
      return OpenDisk.forVm(library.openDisk(require(content), 0));
    } catch (LibraryException e) {
      throw new IOException(e.getMessage(), e); // for the kernel, an I/O error
    }
  }

  /** All of a disk, for {@link #store}. */
  public static ChangedDisk whole(ByteSource bytes) {
    return new ChangedDisk(
        bytes, null, 0, ChangedRanges.of(RangeList.of(0, bytes.size()), bytes.size()));
  }

  /** A file's overlay on top of the stored content {@code base}, for {@link #store}. */
  ChangedDisk changes(Sealed file, StoredContent base) throws IOException {
    return file.bytes().size() < base.size()
        ? whole(file.bytes())
        : new ChangedDisk(file.bytes(), require(base), 0, file);
  }

  /**
   * Adds a version.
   *
   * @param node the file that it is for; 0 for a checkpoint, which has no file systems to index
   * @param origin the version that the disk is a clone of; null for that of its base
   */
  public CheckInResult store(
      ChangedDisk disk, long node, @Nullable ImageReference origin, Progress progress)
      throws IOException {
    CheckInRequest request =
        CheckInRequest.builder(image)
            .derivedFrom(origin)
            .index(node != 0)
            .message(node == 0 ? null : FILE + node)
            .build();
    return library.checkIn(disk, request, progress);
  }

  /** Removes a version, if it exists. */
  public void remove(int number) throws IOException {
    try {
      library.remove(new ImageReference(image, number), false);
    } catch (NoSuchVersionException e) {
      return;
    }
  }

  @Override
  public void close() throws IOException {
    library.close();
  }
}
