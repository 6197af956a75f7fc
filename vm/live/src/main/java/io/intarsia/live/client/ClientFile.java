package io.intarsia.live.client;

import io.intarsia.bytes.security.MessageDigests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record of a client that is connected, or may reconnect. */
public record ClientFile(Path file, Peer peer, String diskId, long expiresMillis) {
  /** The length of a file's name, which is hexadecimal. */
  private static final int NAME_BYTES = 16;

  private static final String LIVE = "live/";
  private static final int MAX_FILE_BYTES = 1 << 14;

  /** Where the servers of a writable store record their clients. */
  public static Path directory(Path store) {
    return store.resolve("locks/nbd");
  }

  /** The disk ID of a live image. */
  public static String liveId(long origin) {
    return LIVE + origin;
  }

  /** The inverse of {@link #liveId}; null for any other disk. */
  public static @Nullable Long origin(String diskId) {
    return diskId.startsWith(LIVE) ? Long.valueOf(diskId.substring(LIVE.length())) : null;
  }

  /** Includes the files that are obsolete. */
  public static List<Path> list(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> entries =
          Files.newDirectoryStream(directory, "[0-9a-f]".repeat(2 * NAME_BYTES))) {
        entries.forEach(files::add);
      }
    }
    return files;
  }

  /** The records of live images that have not expired. Their clients may have ended. */
  public static List<ClientFile> ofLiveImages(Path directory, long nowMillis) throws IOException {
    List<ClientFile> found = new ArrayList<>();
    for (Path file : list(directory)) {
      ClientFile client = read(file, nowMillis);
      if (client != null && client.diskId.startsWith(LIVE)) {
        found.add(client);
      }
    }
    return found;
  }

  /** Null if the file is missing or has expired, or if a power failure left it incomplete. */
  public static @Nullable ClientFile read(Path file, long nowMillis) throws IOException {
    if (!Files.exists(file)) {
      return null;
    }
    try (InputStream in = Files.newInputStream(file)) {
      List<String> lines =
          new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8).lines().toList();
      long expiresMillis = lines.size() < 5 ? 0 : Long.parseLong(lines.get(4));
      return expiresMillis <= nowMillis
          ? null
          : new ClientFile(
              file,
              new Peer(lines.get(0), lines.get(1), lines.get(2)),
              lines.get(3),
              expiresMillis);
    } catch (NoSuchFileException | NumberFormatException e) {
      return null;
    }
  }

  /** Whether its client has a live image with this origin, and has not ended. */
  public boolean uses(long origin) throws IOException {
    return diskId.equals(liveId(origin)) && !peer.hasEnded();
  }

  /** The content of the file. It omits the server, since a socket may be named after a VM. */
  public String text() {
    return new Peer("", peer.host(), peer.process()).lines() + diskId + "\n" + expiresMillis + "\n";
  }

  /** The file name of a client's record for an export. */
  public static String name(Peer peer, String export) {
    byte[] text = (peer.lines() + export).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigests.sha256().digest(text), 0, NAME_BYTES);
  }
}
