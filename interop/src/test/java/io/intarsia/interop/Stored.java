package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.store.crypt.KeySource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;

/** Calls the library in this process, where a process for each image would be too slow. */
public final class Stored {
  private static final int CHUNK_SIZE = 64 << 10;

  private Stored() {}

  public static void create(Path store) throws IOException {
    Libraries.create(store, CHUNK_SIZE).close();
  }

  public static CheckInResult checkIn(Path store, Path image, String name) throws IOException {
    return checkIn(store, KeySource.NONE, image, name);
  }

  public static CheckInResult checkIn(Path store, KeySource keys, Path image, String name)
      throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      return library.checkIn(CheckInRequest.of(image, name), Progress.none());
    }
  }

  public static void checkOut(Path store, String name, Path file) throws IOException {
    checkOut(store, KeySource.NONE, name, file);
  }

  public static void checkOut(Path store, KeySource keys, String name, Path file)
      throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      CheckOutRequest request =
          CheckOutRequest.builder(ImageReference.parse(name))
              .file(file)
              .disk(0)
              .verify(true)
              .build();
      library.checkOut(request, OutputStream.nullOutputStream(), Progress.none());
    }
  }

  /** All files of a place such as {@code image:p0:}. Those stored without a SHA-256 are read. */
  public static Map<String, Entry> listing(Path store, String place) {
    Map<String, Entry> listed = Entry.ofListing(Cli.at(store).json("ls", "-R", place + "/"));
    try (Library library = Libraries.open(store, KeySource.NONE)) {
      for (Map.Entry<String, Entry> each : listed.entrySet()) {
        Entry entry = each.getValue();
        if (entry.type().equals("file") && entry.sha256() == null) {
          each.setValue(entry.withSha256(sha256(library, place + each.getKey())));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return listed;
  }

  public static String sha256(Path store, String path) {
    try (Library library = Libraries.open(store, KeySource.NONE)) {
      return sha256(library, path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String sha256(Library library, String path) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    library.cat(PathReference.parse(path), out);
    return HexFormat.of().formatHex(MessageDigests.sha256().digest(out.toByteArray()));
  }

  /** Checks an image in and asserts that the new version, which may be a candidate, matches it. */
  public static CheckInResult assertRoundTrip(Path store, Path image, String name)
      throws IOException {
    CheckInResult result = checkIn(store, image, name);
    assertContentEquals(store, name + "@" + result.version(), image);
    return result;
  }

  /** Asserts that the stored image is identical to the file. */
  public static void assertContentEquals(Path store, String name, Path image) throws IOException {
    assertContentEquals(store, KeySource.NONE, name, image);
  }

  public static void assertContentEquals(Path store, KeySource keys, String name, Path image)
      throws IOException {
    Path out = Files.createTempDirectory(store.getParent(), "out").resolve("image");
    checkOut(store, keys, name, out);
    assertThat(Files.mismatch(image, out)).as("first byte of %s that differs", name).isEqualTo(-1);
    Files.delete(out);
    Files.delete(out.getParent());
  }

  /** Asserts that a full verification finds no damage. */
  public static void assertSound(Path store) throws IOException {
    assertSound(store, KeySource.NONE);
  }

  public static void assertSound(Path store, KeySource keys) throws IOException {
    try (Library library = Libraries.open(store, keys)) {
      assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
    }
  }
}
