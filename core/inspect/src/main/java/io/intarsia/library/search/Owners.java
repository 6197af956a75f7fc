package io.intarsia.library.search;

import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.IndexedVersion;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.store.ChunkReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves user names to ids using a version's {@code /etc/passwd}. */
final class Owners {
  private static final long ALL = -1;
  private static final long MAX_BYTES = 4 << 20;
  private static final byte[] ETC = "etc".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] PASSWD = "passwd".getBytes(StandardCharsets.US_ASCII);

  private final ChunkReader reader;
  private final FileIndex index;
  private final @Nullable String name;
  private final Map<ContentId, Optional<Long>> known = new HashMap<>();

  /** Takes a user name or uid; null matches all users. */
  Owners(ChunkReader reader, FileIndex index, @Nullable String name) {
    this.reader = reader;
    this.index = index;
    this.name = name;
  }

  /** The number of the user, -1 for all; null if the version has no such user. */
  @Nullable Long in(IndexedVersion version, GuestMounts mounts) throws IOException {
    if (name == null) {
      return ALL;
    }
    if (name.matches("[0-9]{1,10}")) {
      return Long.valueOf(name);
    }
    List<IndexedVersion.Root> roots = new ArrayList<>(version.roots());
    roots.sort(Comparator.comparing(root -> !mounts.isRoot(root.partition())));
    for (IndexedVersion.Root root : roots) {
      int etc = index.find(root.directory(), ETC);
      int file = etc < 0 || index.child(etc) < 0 ? -1 : index.find(index.child(etc), PASSWD);
      DirectoryEntry users = file < 0 ? null : index.entry(file);
      if (users != null && users.size() > 0 && users.size() <= MAX_BYTES) {
        Optional<Long> number = known.get(users.content());
        if (number == null) {
          number = number(name, read(users.content()));
          known.put(users.content(), number);
        }
        if (number.isPresent()) {
          return number.get();
        }
      }
    }
    return null;
  }

  private String read(ContentId content) throws IOException {
    if (content.fingerprint() == null) {
      return "";
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ContentBytes.copy(reader, content, bytes);
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private static Optional<Long> number(String name, String users) {
    return users
        .lines()
        .map(line -> line.split(":", 4))
        .filter(user -> user.length == 4 && user[0].equals(name) && user[2].matches("[0-9]{1,10}"))
        .map(user -> Long.valueOf(user[2]))
        .findFirst();
  }
}
