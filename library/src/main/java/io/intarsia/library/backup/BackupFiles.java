package io.intarsia.library.backup;

import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of all VMs, spread over 256 service files. So a report writes little, a list reads
 * few files, and no file's name shows a VM. Specified in docs/formats/service.md.
 */
final class BackupFiles {
  private static final String FOLDER = "backups/";
  private static final int FORMAT_VERSION = 1;

  private final Workspace workspace;

  BackupFiles(Workspace workspace) {
    this.workspace = workspace;
  }

  /** Changes the entries of one file, under the commit lock. */
  @FunctionalInterface
  interface Change {
    void apply(List<BackupEntry> entries) throws IOException;
  }

  /** All entries. A damaged file stands there as one entry that has failed, under its own name. */
  List<BackupEntry> all() throws IOException {
    List<BackupEntry> all = new ArrayList<>();
    for (String name : ServiceFiles.list(workspace, FOLDER)) {
      try {
        all.addAll(decode(name, ServiceFiles.read(workspace, name)));
      } catch (DamagedException e) {
        all.add(damaged(name, workspace.now()));
      }
    }
    return all;
  }

  private static BackupEntry damaged(String name, Instant now) {
    String text =
        "this file of the store is damaged; its VMs are listed again after their next backup";
    return new BackupEntry(
        name, name, "", "", 0, "", now, true, new BackupError(now, text), List.of());
  }

  /** Changes the file that has a VM. A damaged file begins anew: it must not stop reports. */
  void change(String uuid, Change change) throws IOException {
    byte[] bytes = uuid.getBytes(StandardCharsets.UTF_8);
    String name =
        uuid.startsWith(FOLDER)
            ? uuid
            : FOLDER + Fingerprint.ofChunk(bytes, 0, bytes.length).toHex().substring(0, 2);
    ServiceFiles.changeOrBeginAnew(
        workspace,
        name,
        before -> {
          List<BackupEntry> entries = decode(name, before);
          change.apply(entries);
          return entries.isEmpty() ? null : encode(entries);
        });
  }

  private static String encode(List<BackupEntry> entries) {
    BodyWriter body = new BodyWriter().u8(FORMAT_VERSION);
    entries.forEach(entry -> entry.write(body));
    return '"' + Base64.getEncoder().encodeToString(body.toByteArray()) + '"';
  }

  private static List<BackupEntry> decode(String name, @Nullable String text) throws IOException {
    List<BackupEntry> entries = new ArrayList<>();
    if (text == null) {
      return entries;
    }
    try {
      BodyReader body = new BodyReader(Base64.getDecoder().decode(text.replace("\"", "")));
      if (body.u8() != FORMAT_VERSION) {
        throw new LibraryException("a newer Intarsia wrote the list of backups: update this one");
      }
      while (body.remaining() > 0) {
        entries.add(BackupEntry.read(body));
      }
    } catch (IllegalArgumentException e) {
      throw new DamagedException(name, "it is no list of backups");
    }
    return entries;
  }
}
