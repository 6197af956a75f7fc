package io.intarsia.server.upload;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resumable uploads. Received data survives a broken connection or a server restart, and is deleted
 * after some days of inactivity. Users see only their own uploads. Thread-safe.
 */
public final class Uploads {
  /** The size limit for client metadata, in bytes. */
  public static final int MAX_METADATA = 4 << 10;

  private static final Duration RETENTION = Duration.ofDays(3);

  /** Space for the rest of an upload stays reserved for this long after its last write. */
  private static final Duration RESERVATION_TIME = Duration.ofHours(1);

  private static final int MAX_PER_USER = 20;

  private final Path directory;
  private final UploadRecords records;

  private final ConcurrentHashMap<String, UploadLeases> leases = new ConcurrentHashMap<>();

  /**
   * @param store the store's directory
   * @param files hold the uploads' metadata
   */
  public Uploads(Path store, ServiceFiles files) {
    this.directory = store.resolve("tmp/uploads"); // gc deletes what sessions left beside it
    this.records = new UploadRecords(files);
  }

  /**
   * Creates an upload.
   *
   * @param length the file's size in bytes
   * @throws RefusedException if there is not enough space, or the user has too many uploads
   */
  public Upload create(Principal user, long length, String metadata) throws IOException {
    new ImagePermissions(user).requireSending();
    deleteExpired();
    long count = records.all().stream().filter(each -> each.owner().equals(user.name())).count();
    if (count >= MAX_PER_USER) {
      throw busy(
          "you have reached the limit of " + count + " pending uploads (check in or delete one)");
    }
    DirectoryOwner.createDirectories(directory);
    long reserved = 0;
    for (StoredUpload other : records.all()) {
      boolean isActive =
          snapshot(other).expires().isAfter(Instant.now().plus(RETENTION).minus(RESERVATION_TIME));
      reserved += isActive ? other.length() - size(other.id()) : 0;
    }
    SpaceReserve.require(directory, reserved + length);
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    String id = HexFormat.of().formatHex(random);
    StoredUpload upload =
        new StoredUpload(
            id, user.name(), length, metadata, KeyStream.newKey(), user.atMost().images(), null);
    records.put(upload);
    DirectoryOwner.give(Files.createFile(path(id)));
    return snapshot(upload);
  }

  /**
   * Returns an upload's state. A request that is still writing to it has lost its client and is
   * ended.
   *
   * @throws RefusedException if the user has no such upload
   */
  public Upload find(Principal user, String id) throws IOException {
    StoredUpload upload = findOwned(user, id);
    leases(id).take();
    return snapshot(upload);
  }

  /**
   * Appends a request's body, up to the file's length. Data received before a failure is kept.
   *
   * @param offset must equal the number of bytes received so far
   */
  public Upload append(Principal user, String id, long offset, InputStream body)
      throws IOException {
    StoredUpload upload = findOwned(user, id);
    UploadLease lease = leases(id).take();
    lease.run(() -> {
      if (size(id) != offset) {
        throw new RefusedException(
            Failure.Kind.REFUSED,
            "the server has received "
                + size(id)
                + " bytes of this upload: resume from that offset, not from "
                + offset);
      }
    });
    new UploadWriter(path(id), records, upload, lease).copy(offset, body);
    return snapshot(upload);
  }

  private UploadLeases leases(String id) {
    return leases.computeIfAbsent(id, _ -> new UploadLeases());
  }

  /** Opens a complete upload for a check-in. */
  public GivenImage open(Principal user, String id) throws IOException {
    requireComplete(user, id);
    UploadedFile file = new UploadedFile(path(id), findOwned(user, id));
    return new GivenImage(null, file, BackingFiles.none("the upload"), () -> {});
  }

  /**
   * Called before an upload is checked in.
   *
   * @throws RefusedException if it is incomplete
   */
  public void requireComplete(Principal user, String id) throws IOException {
    StoredUpload upload = findOwned(user, id);
    if (!snapshot(upload).isWhole()) {
      throw new RefusedException(
          Failure.Kind.REFUSED,
          "the upload is incomplete: received " + size(id) + " of " + upload.length() + " bytes");
    }
  }

  /** Deletes an upload, also after it was checked in. */
  public void delete(Principal user, String id) throws IOException {
    findOwned(user, id);
    delete(id);
  }

  public void deleteExpired() throws IOException {
    for (StoredUpload each : records.all()) {
      if (snapshot(each).expires().isBefore(Instant.now())) {
        delete(each.id());
      }
    }
  }

  private void delete(String id) throws IOException {
    leases.remove(id);
    records.remove(id);
    Files.deleteIfExists(path(id));
  }

  private StoredUpload findOwned(Principal user, String id) throws IOException {
    StoredUpload upload = records.get(id);
    if (upload == null || !new ImagePermissions(user).mayUpload(upload.owner(), upload.images())) {
      throw new RefusedException(
          Failure.Kind.MISSING,
          "upload '"
              + id
              + "' not found; uploads are deleted after "
              + RETENTION.toDays()
              + " days of inactivity");
    }
    return upload;
  }

  private Upload snapshot(StoredUpload upload) throws IOException {
    Instant last;
    try {
      last = Files.getLastModifiedTime(path(upload.id())).toInstant();
    } catch (NoSuchFileException e) {
      last = Instant.EPOCH; // the server stopped between the two steps of a deletion
    }
    return new Upload(
        upload.id(), upload.length(), size(upload.id()), upload.metadata(), last.plus(RETENTION));
  }

  private long size(String id) throws IOException {
    try {
      return Files.size(path(id));
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  private Path path(String id) {
    return directory.resolve(id);
  }

  private static RefusedException busy(String why) {
    return new RefusedException(Failure.Kind.BUSY, why);
  }
}
