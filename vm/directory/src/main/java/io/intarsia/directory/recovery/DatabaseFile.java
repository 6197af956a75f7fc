package io.intarsia.directory.recovery;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.LocalServices;
import io.intarsia.library.directory.ServiceImages;
import io.intarsia.sqlite.DamagedDatabaseException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens {@code names.db} if it can be trusted, and replaces it otherwise. */
public record DatabaseFile(DirectoryLayout layout, LocalServices library) {
  public static final String IMAGE_PREFIX = ".files-";

  private static final Pattern IMAGE = Pattern.compile("\\.files-[0-9a-f]{1,16}");
  private static final String WAL = "-wal";

  /** The database is missing, damaged or outdated, although the directory has been used. */
  public static final class UnusableException extends IOException {
    private final String what;

    UnusableException(Path file, String what) {
      super(file + " is " + what + "; run 'intarsia repair' to recover the live directory");
      this.what = what;
    }

    public String what() {
      return what;
    }
  }

  /** Null if the directory is new, or the store is a copy without it. Reads the whole file. */
  public @Nullable Names open() throws IOException {
    String what;
    try {
      Names names = Files.exists(layout.database()) ? Names.open(layout.database()) : null;
      what = names == null ? "missing" : closeIfUnusable(names);
      if (what == null) {
        return names;
      }
    } catch (DamagedDatabaseException e) {
      DebugLog.failed("opening the live directory", e);
      what = "empty or damaged";
    }
    if (Files.exists(layout.written())) {
      throw new UnusableException(layout.database(), what);
    }
    return null;
  }

  /** Returns why the database does not belong to the store's current state; null if it does. */
  private @Nullable String closeIfUnusable(Names names) throws IOException {
    String what = "unreadable";
    try {
      names.check();
      DirectoryRow row = new DirectoryRow(names);
      String spare = spareImage();
      if (spare != null && newestCheckpoint(spare) > 0 && newestCheckpoint(row.image()) == 0) {
        what = "that of another directory";
      } else if (newestCheckpoint(row.image()) > row.checkpoint()) {
        what = "older than the store's checkpoint of it";
      } else {
        what = null;
      }
      return what;
    } finally {
      if (what != null) {
        names.close();
      }
    }
  }

  private int newestCheckpoint(String image) throws IOException {
    return DirectoryCheckpoint.newestNumber(
        new StoredVersions(library, DirectoryCheckpoint.imageFor(image)));
  }

  /** The image for a new database. In a cluster, the others belong to other hosts. */
  public String findImage() throws IOException {
    ServiceImages images = library.serviceImages();
    if (!images.isShared()) {
      List<String> saved = images.names(DirectoryCheckpoint.IMAGE_PREFIX);
      List<String> stored = images.names(IMAGE_PREFIX);
      if (!saved.isEmpty()) {
        return IMAGE_PREFIX + saved.getLast().substring(DirectoryCheckpoint.IMAGE_PREFIX.length());
      }
      if (!stored.isEmpty()) {
        return stored.getLast();
      }
    }
    String spare = spareImage();
    return spare != null
        ? spare
        : IMAGE_PREFIX + Long.toHexString(ThreadLocalRandom.current().nextLong());
  }

  private @Nullable String spareImage() throws IOException {
    String text =
        Files.isRegularFile(layout.image()) && Files.size(layout.image()) < 100
            ? Files.readString(layout.image(), StandardCharsets.ISO_8859_1).strip()
            : "";
    return IMAGE.matcher(text).matches() ? text : null;
  }

  public void saveImage(String image) throws IOException {
    if (!image.equals(spareImage())) {
      AtomicFile.write(layout.image(), image + "\n", true);
    }
  }

  /** The images that an earlier release has abandoned together with a database. */
  public List<String> abandonedImages(String own) throws IOException {
    ServiceImages images = library.serviceImages();
    return images.isShared()
        ? List.of()
        : images.names(IMAGE_PREFIX).stream().filter(name -> !name.equals(own)).toList();
  }

  /** Installs the checkpoint's database, or an empty one. Keeps the old file beside it. */
  public Names replace(
      StoredVersions checkpoints,
      @Nullable DirectoryCheckpoint checkpoint,
      String image,
      int user,
      int group)
      throws IOException {
    Path next = layout.scratch().resolve("names.db");
    if (checkpoint != null) {
      checkpoint.extractDatabase(next);
    }
    try (Names names =
        checkpoint == null ? Names.create(next, image, user, group) : Names.open(next)) {
      new Slots(names).clear();
      new DirectoryRow(names).setCheckpoint(DirectoryCheckpoint.newestNumber(checkpoints));
      names.sync();
    }
    DirectoryOwner.give(next);
    try (FileChannel file = FileChannel.open(next)) {
      file.force(true);
    }
    for (String suffix : List.of(WAL, "")) {
      Path old = Path.of(layout.database() + suffix);
      if (Files.exists(old)) {
        Files.move(
            old, Path.of(layout.database() + ".old" + suffix), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Files.move(next, layout.database());
    DirectoryBlobs.syncDirectory(layout.root());
    return Names.open(layout.database());
  }
}
