package io.intarsia.remote.client;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The live images that a client has made of a server's versions. The server does not know them, so
 * it may remove their bases. Each is a properties file, named by its id.
 */
record ClientLiveRecords(Library server, Path directory) implements LiveRecords {
  @Override
  public List<LiveRecord> list() throws IOException {
    List<LiveRecord> all = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          String id = String.valueOf(file.getFileName());
          if (id.matches("[0-9]{1,18}")) {
            read(Long.parseLong(id)).ifPresent(all::add);
          }
        }
      }
    }
    all.sort(Comparator.comparing(LiveRecord::name));
    return all;
  }

  private Path file(long id) {
    return directory.resolve(Long.toString(id));
  }

  private Optional<LiveRecord> read(long id) throws IOException {
    Properties values = new Properties();
    try (InputStream in = Files.newInputStream(file(id))) {
      values.load(in);
      var base =
          new LiveRecord.Base(
              values.getProperty("image", ""),
              Long.parseLong(values.getProperty("version", "")),
              values.getProperty("id", ""),
              Integer.parseInt(values.getProperty("disk", "")),
              null);
      return Optional.of(
          new LiveRecord(
              id,
              values.getProperty("name", ""),
              "",
              Long.parseLong(values.getProperty("size", "")),
              base,
              Integer.parseInt(values.getProperty("firstLayer", "")),
              null));
    } catch (NoSuchFileException e) {
      return Optional.empty(); // another process has discarded it
    } catch (IllegalArgumentException e) {
      throw new LibraryException(file(id) + " is damaged; delete it", e);
    }
  }

  private LiveRecord write(LiveRecord live) throws IOException {
    LiveRecord.Base base = Objects.requireNonNull(live.base());
    Properties values = new Properties();
    Map.of(
            "name",
            live.name(),
            "size",
            live.virtualBytes(),
            "firstLayer",
            live.firstLayer(),
            "image",
            base.image(),
            "version",
            base.version(),
            "id",
            base.id(),
            "disk",
            base.disk())
        .forEach((key, value) -> values.setProperty(key, value.toString()));
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    values.store(text, null);
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    AtomicFile.replace(file(live.id()), next -> Files.write(next, text.toByteArray()));
    return live;
  }

  @Override
  public LiveRecord find(String name) throws IOException {
    return list().stream()
        .filter(live -> live.name().equals(name))
        .findAny()
        .orElseThrow(
            () -> new NotFoundException("there is no live image '" + name + "' on this host"));
  }

  /** Like a check-out, an overlay on a client is not encrypted. */
  @Override
  public byte[] key(LiveRecord live) {
    return new byte[0];
  }

  /** Writes the record first, because an overlay without one counts as discarded. */
  @Override
  public void create(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      Preparation preparation)
      throws IOException {
    ImageReference.checkName(name);
    VersionDetails version = server.show(base);
    int number = disk == null ? 0 : disk;
    long size = version.disks().get(number).virtualBytes();
    if (virtualBytes != null && virtualBytes < size) {
      throw new LibraryException(
          "a clone cannot be smaller than " + base + " (" + size + " bytes)");
    }
    long id = ThreadLocalRandom.current().nextLong(1, 1L << 56);
    LiveRecord live =
        write(
            new LiveRecord(
                id,
                name,
                "",
                virtualBytes == null ? size : virtualBytes,
                base(version, number),
                0,
                null));
    try {
      preparation.prepare(id, live.virtualBytes(), key(live));
    } catch (IOException | RuntimeException e) {
      discard(live);
      throw e;
    }
  }

  private static LiveRecord.Base base(VersionDetails version, int disk) {
    VersionSummary summary = version.summary();
    return new LiveRecord.Base(summary.image(), summary.version(), summary.id(), disk, null);
  }

  @Override
  public LiveRecord rebase(LiveRecord live, ImageReference version, int firstLayer)
      throws IOException {
    return write(
        new LiveRecord(
            live.id(),
            live.name(),
            live.owner(),
            live.virtualBytes(),
            base(server.show(version), 0),
            firstLayer,
            null));
  }

  @Override
  public void createEmpty(String name, long virtualBytes, Preparation preparation)
      throws IOException {
    throw new LibraryException(LocalServices.REFUSAL);
  }

  @Override
  public void takeOver(String name, Preparation preparation) throws IOException {
    throw new LibraryException(LocalServices.REFUSAL);
  }

  @Override
  public Closeable use(LiveRecord live) {
    return () -> {};
  }

  @Override
  public Closeable attend() {
    return () -> {};
  }

  @Override
  public int disksOfBase(LiveRecord live) throws IOException {
    return server.show(reference(Objects.requireNonNull(live.base()))).disks().size();
  }

  private static ImageReference reference(LiveRecord.Base base) {
    return new ImageReference(base.image(), Math.toIntExact(base.version()));
  }

  @Override
  public boolean isDiscarded(long id) {
    return Files.notExists(file(id));
  }

  @Override
  public void discard(LiveRecord live) throws IOException {
    Files.deleteIfExists(file(live.id()));
  }
}
