package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.FileReferences;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens the files of an archive for an image in it, which needs no permission for that.
 *
 * @param where description of the archive
 * @param directory of the image in the archive, with a slash at its end; empty for none
 * @param opened the members that the image has asked for; a tar may have several of one name
 */
public record ArchiveFiles(
    String where, List<ArchiveMember> members, String directory, Set<ArchiveMember> opened)
    implements BackingFiles {

  /** The opener for the files that one member refers to. */
  public static ArchiveFiles around(
      String where, List<ArchiveMember> members, ArchiveMember image) {
    String name = image.name();
    String directory = name.substring(0, name.lastIndexOf('/') + 1);
    return new ArchiveFiles(where, members, directory, new HashSet<>());
  }

  @Override
  public Backing open(String name) throws IOException {
    List<ArchiveMember> parts = parts(name);
    if (parts.isEmpty()) {
      throw new MalformedException(
          where, "the archive does not contain '" + name + "'; " + Archives.CHECK_IN_EACH);
    }
    opened.addAll(parts);
    if (parts.size() == 1) {
      return new Backing(parts.getFirst().open(), this);
    }
    List<ByteSource> pieces = new ArrayList<>();
    for (ArchiveMember part : parts) {
      if (part.size() > 0) {
        pieces.add(part.open());
      }
    }
    return new Backing(new JoinedDisks(where + " > " + name, pieces), this);
  }

  /** The members that hold a file: none, one, or OVF chunks such as {@code disk.vmdk.000000000}. */
  public List<ArchiveMember> parts(String name) {
    ArchiveMember whole = find(name);
    if (whole != null) {
      return List.of(whole);
    }
    List<ArchiveMember> pieces = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      ArchiveMember piece = find(name + String.format(Locale.ROOT, ".%09d", i));
      if (piece == null) {
        break;
      }
      pieces.add(piece);
    }
    return pieces;
  }

  private @Nullable ArchiveMember find(String name) {
    for (String spelled : FileReferences.spellings(name)) {
      for (String path : new String[] {directory + spelled, spelled}) {
        for (ArchiveMember member : members) {
          if (normal(member.name()).equals(normal(path))) {
            return member;
          }
        }
      }
    }
    return null;
  }

  /** Normalizes a name, because macOS stores accented letters decomposed. */
  static String normal(String name) {
    String path = name.startsWith("./") ? name.substring(2) : name;
    return Normalizer.normalize(path, Normalizer.Form.NFC);
  }
}
