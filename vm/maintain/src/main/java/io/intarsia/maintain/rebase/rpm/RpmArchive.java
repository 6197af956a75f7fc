package io.intarsia.maintain.rebase.rpm;

import com.github.luben.zstd.ZstdOutputStream;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/**
 * Rebuilds a package file from the base's database and files.
 *
 * <p>The signed header fixes the size of every file, and rpm insists on all of them. A file that
 * the base has changed or removed is therefore packed as a placeholder of newlines. {@code
 * restore.sh} replaces it as soon as it is installed, and {@link RpmCorrections} does the rest.
 */
final class RpmArchive {
  /** A cpio header without a size limit, which names a file by its index. Needs rpm 4.12. */
  private static final String LARGE_MEMBER = "07070X%08x\0\0";

  private static final long MAX_MEMBER_BYTES = 0xffffffffL;

  private final RpmSystem theirs;
  private final RpmPackage pkg;
  private final List<RpmFile> files;
  private final PackageDirectory directory;
  private final String name;
  private final List<RpmFile> altered = new ArrayList<>();

  /** The lines of the list that {@code restore.sh} reads. */
  private final List<String> placeholders = new ArrayList<>();

  private RpmArchive(RpmSystem theirs, RpmPackage pkg, PackageDirectory directory, String name)
      throws IOException {
    this.theirs = theirs;
    this.pkg = pkg;
    this.files = pkg.files();
    this.directory = directory;
    this.name = name;
  }

  static RpmArchive write(RpmSystem theirs, RpmPackage pkg, PackageDirectory directory, String name)
      throws IOException {
    RpmArchive archive = new RpmArchive(theirs, pkg, directory, name);
    if (pkg.isRelocated()) {
      throw archive.cannotRebuild("it was relocated with --prefix or --relocate");
    }
    try (OutputStream file = Files.newOutputStream(archive.path())) {
      file.write(pkg.preamble());
      try (OutputStream payload = new BufferedOutputStream(archive.compressor(file), 1 << 16)) {
        archive.writePayload(payload);
      }
    }
    if (!archive.placeholders.isEmpty()) {
      directory.writeLines(name + ".placeholders", archive.placeholders);
    }
    return archive;
  }

  RpmPackage pkg() {
    return pkg;
  }

  Path path() {
    return directory.path().resolve(name);
  }

  /** The files whose content or link target the base has changed, or that it lacks. */
  Set<RpmFile> altered() {
    return Set.copyOf(altered);
  }

  /** The header dictates the format; the level is the fastest. */
  private OutputStream compressor(OutputStream out) throws IOException {
    return switch (pkg.payloadCompressor()) {
      case "zstd" -> new ZstdOutputStream(out, 1);
      case "gzip" -> {
        GzipParameters fastest = new GzipParameters();
        fastest.setCompressionLevel(1);
        yield new GzipCompressorOutputStream(new BufferedOutputStream(out), fastest);
      }
      case "xz" -> {
        LZMA2Options stored = new LZMA2Options(0);
        stored.setMode(LZMA2Options.MODE_UNCOMPRESSED);
        yield new XZOutputStream(out, stored);
      }
      case "bzip2" -> new BZip2CompressorOutputStream(new BufferedOutputStream(out), 1);
      default ->
          throw cannotRebuild("its compression is not supported: " + pkg.payloadCompressor());
    };
  }

  private LibraryException cannotRebuild(String reason) {
    return new LibraryException(
        "cannot rebuild the base image's package "
            + pkg.nevra()
            + ", because "
            + reason
            + "; install that version in the image with 'edit --chroot' first");
  }

  /** The hard links of a file are adjacent, and the last has the content. */
  private void writePayload(OutputStream out) throws IOException {
    Map<String, List<Integer>> inodes = new LinkedHashMap<>();
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      RpmFile file = files.get(i);
      if (!file.isGhost()) {
        String inode =
            file.isRegular() && file.inode() != 0 ? "inode " + file.inode() : "file " + i;
        inodes.computeIfAbsent(inode, _ -> new ArrayList<>()).add(i);
        paths.add(theirs.locate(file));
      }
    }
    theirs.files().prefetch(paths);
    for (List<Integer> links : inodes.values()) {
      for (int index : links) {
        out.write(SystemFiles.bytes(member(index, links)));
      }
      writeContent(links, out);
    }
    out.write(SystemFiles.bytes(cpioHeader("TRAILER!!!", 0, 0, 1, 0)));
  }

  private String member(int index, List<Integer> links) {
    RpmFile file = files.get(index);
    if (file.sizeBytes() >= MAX_MEMBER_BYTES) {
      return LARGE_MEMBER.formatted(index);
    }
    boolean hasContent = index == links.getLast() && (file.isRegular() || file.isSymbolicLink());
    return cpioHeader(
        "." + file.path(),
        links.getFirst() + 1,
        file.mode(),
        links.size(),
        hasContent ? file.sizeBytes() : 0);
  }

  /** The "new ASCII" format. rpm takes owners, times and devices from the package's header. */
  private static String cpioHeader(String path, int inode, int mode, int links, long sizeBytes) {
    String header =
        "070701"
            + "%08x"
                .repeat(13)
                .formatted(inode, mode, 0, 0, links, 0, sizeBytes, 0, 0, 0, 0, path.length() + 1, 0)
            + path
            + "\0";
    return header + "\0".repeat(-header.length() & 3);
  }

  private void writeContent(List<Integer> links, OutputStream out) throws IOException {
    String pristine = null;
    for (int index : links) {
      RpmFile link = files.get(index);
      if (theirs.isPristine(link)) {
        pristine = theirs.locate(link);
      } else {
        altered.add(link);
      }
    }
    RpmFile file = files.get(links.getLast());
    TreeEntry source = pristine == null ? null : theirs.files().find(pristine);
    if (file.isSymbolicLink()) {
      out.write(SystemFiles.bytes(file.target()));
    } else if (!file.isRegular()) {
      return;
    } else if (pristine != null && source != null) {
      theirs.files().copy(pristine, source, out);
    } else {
      String digest = writePlaceholder(file.sizeBytes(), out);
      for (int index : links) {
        listPlaceholder(index, digest);
      }
    }
    out.write(new byte[(int) (-file.sizeBytes() & 3)]);
  }

  /** Returns its SHA-256. */
  private static String writePlaceholder(long sizeBytes, OutputStream out) throws IOException {
    MessageDigest digest = MessageDigests.sha256();
    OutputStream both = new DigestOutputStream(out, digest);
    byte[] newlines = new byte[(int) Math.min(sizeBytes, 1 << 16)];
    Arrays.fill(newlines, (byte) '\n');
    for (long left = sizeBytes; left > 0; left -= newlines.length) {
      both.write(newlines, 0, (int) Math.min(left, newlines.length));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Saves the base's content for {@code restore.sh}. */
  private void listPlaceholder(int index, String digest) throws IOException {
    RpmFile file = files.get(index);
    String path = theirs.locate(file);
    TreeEntry entry = theirs.files().find(path);
    boolean hasContent = entry != null && entry.type() == FileType.FILE;
    String copy = name + "." + index;
    if (entry != null && hasContent) {
      try (OutputStream out = Files.newOutputStream(directory.path().resolve(copy))) {
        theirs.files().copy(path, entry, out);
      }
    }
    if ((hasContent || file.isConfiguration()) && !path.contains("\n")) {
      placeholders.add(digest + " " + copy + " " + path);
    }
  }
}
