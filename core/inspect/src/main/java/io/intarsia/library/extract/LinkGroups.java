package io.intarsia.library.extract;

import io.intarsia.bytes.table.ScratchBytes;
import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.MountedPath;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Tracks groups of hard links and which path of each group has been written. */
final class LinkGroups {
  /** The hashes of the paths. */
  private final FingerprintSet members = new FingerprintSet();

  /** The group of each member. */
  private final ScratchLongs groups = new ScratchLongs();

  /** For each group, the handles of the written path and of its attributes; 0 if there is none. */
  private final ScratchLongs written = new ScratchLongs();

  private final ScratchBytes strings = new ScratchBytes();
  private long groupCount;

  /** Paths that are one file. */
  final class Group {
    private final long at;

    private Group(long number) {
      this.at = 2 * number;
    }

    /** Remembers the first name under which the file was written. */
    void written(byte[] path, DirectoryEntry entry) {
      if (written.get(at) == 0) {
        written.set(at, strings.add(path));
        written.set(at + 1, strings.add(attributes(entry)));
      }
    }

    /** The path of the file that was written for an equal entry; null when there is none yet. */
    byte @Nullable [] pathOf(DirectoryEntry other) {
      return written.get(at) != 0
              && Arrays.equals(strings.get(written.get(at + 1)), attributes(other))
          ? strings.get(written.get(at))
          : null;
    }
  }

  /** The table lists paths as one file, but on a corrupt disk their entries may disagree. */
  private static byte[] attributes(DirectoryEntry entry) {
    Fingerprint content = entry.content().fingerprint();
    byte[] target = entry.target();
    BodyWriter body = new BodyWriter().u8(entry.type().code()).varint(entry.mode());
    body.varint(entry.uid()).varint(entry.gid()).varint(entry.size());
    body.signed(entry.mtimeSeconds()).varint(entry.mtimeNanos());
    body.varint(entry.deviceMajor()).varint(entry.deviceMinor());
    body.u8(entry.content().kind().code()).bytes(content == null ? new byte[0] : content.toBytes());
    return body.bytes(target == null ? new byte[0] : target).toByteArray();
  }

  /** Loads the groups that have several names below a directory, by the paths that are shown. */
  static LinkGroups below(MountedPath start, ObjectSource objects) throws IOException {
    LinkGroups links = new LinkGroups();
    if (start.entry().type() == FileType.DIRECTORY) {
      links.load(start, objects);
    }
    for (MountedPath mount : start.mountsBelow()) {
      links.load(mount, objects);
    }
    return links;
  }

  private void load(MountedPath top, ObjectSource objects) throws IOException {
    byte[] directory = top.path().path().length == 1 ? new byte[0] : top.path().path();
    String shown = top.shown().length == 1 ? "" : key(top.shown());
    HardLinks.read(
        objects,
        top.fileSystem().fileSystem().hardLinks(),
        paths -> {
          long group = groupCount++;
          String first = null;
          for (byte[] path : paths) {
            if (!isBelow(directory, path)) {
              continue;
            }
            String key = shown + key(path).substring(directory.length);
            if (first == null) {
              first = key;
            } else {
              add(first, group);
              add(key, group);
            }
          }
        });
  }

  private void add(String key, long group) {
    byte[] path = key.getBytes(StandardCharsets.ISO_8859_1);
    groups.set(members.number(Fingerprint.ofChunk(path, 0, path.length)), group);
  }

  private static boolean isBelow(byte[] directory, byte[] path) {
    return path.length > directory.length
        && path[directory.length] == '/'
        && Arrays.mismatch(directory, path) == directory.length;
  }

  private static String key(byte[] path) {
    return new String(path, StandardCharsets.ISO_8859_1);
  }

  boolean isEmpty() {
    return members.size() == 0;
  }

  /** The group of a path, or null. */
  @Nullable Group of(byte[] path) {
    int member = isEmpty() ? -1 : members.indexOf(Fingerprint.ofChunk(path, 0, path.length));
    return member < 0 ? null : new Group(groups.get(member));
  }
}
