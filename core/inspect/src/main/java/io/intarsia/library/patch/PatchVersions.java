package io.intarsia.library.patch;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryPair;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.compare.FoundDifferences;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes a patch of what a comparison finds: regular files and symbolic links. */
public final class PatchVersions {
  private static final Lines NOTHING = Lines.of(new byte[0]);

  private PatchVersions() {}

  /** Visits the differences by path; removals come first, because they make room for others. */
  public static void visit(FoundDifferences found, ChunkReader reader, PatchVisitor visitor)
      throws IOException {
    found.visitEntries(
        Set.of(FileDifference.Kind.REMOVED),
        pair -> {
          if (file(pair.a()) != null && !keepsType(pair)) {
            visitor.file(patch(reader, pair.path(), pair.a(), null));
          }
        });
    found.visitEntries(
        Set.of(FileDifference.Kind.ADDED),
        pair -> {
          DirectoryEntry before = keepsType(pair) ? pair.a() : null;
          DirectoryEntry now = file(pair.b());
          if (now != null && (before == null || differ(before, now))) {
            visitor.file(patch(reader, pair.path(), before, now));
          }
        });
  }

  private static boolean keepsType(EntryPair pair) {
    return pair.a() != null && pair.b() != null && pair.a().type() == pair.b().type();
  }

  private static boolean differ(DirectoryEntry before, DirectoryEntry now) {
    return !before.content().equals(now.content())
        || !Arrays.equals(before.target(), now.target())
        || !GitPatch.mode(before).equals(GitPatch.mode(now));
  }

  private static @Nullable DirectoryEntry file(@Nullable DirectoryEntry entry) {
    return entry != null && (entry.type() == FileType.FILE || entry.type() == FileType.SYMLINK)
        ? entry
        : null;
  }

  private static FilePatch patch(
      ChunkReader reader, byte[] path, @Nullable DirectoryEntry a, @Nullable DirectoryEntry b)
      throws IOException {
    if (a != null && b != null && a.content().equals(b.content()) && a.type() == FileType.FILE) {
      return GitPatch.ofText(path, a, NOTHING, b, NOTHING); // only the mode differs
    }
    Lines before = a == null ? NOTHING : StoredText.read(reader, a);
    Lines now = b == null || before == null ? NOTHING : StoredText.read(reader, b);
    return before == null || now == null
        ? GitPatch.ofBinary(path, a != null, b != null)
        : GitPatch.ofText(path, a, before, b, now);
  }
}
