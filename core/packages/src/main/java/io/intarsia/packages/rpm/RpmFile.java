package io.intarsia.packages.rpm;

import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A file as a package's header describes it. Text has one character per byte.
 *
 * @param mode the type and permissions, as in {@code st_mode}
 * @param algorithm the standard name of the digest algorithm
 * @param digest of a regular file's content, in hexadecimal
 * @param target of a symbolic link
 * @param inode equal for the hard links of a file; 0 if unknown
 * @param isVerified whether {@code rpm --verify} checks the content
 * @param wasExcluded whether rpm was told not to install it, as with {@code --excludedocs}
 */
public record RpmFile(
    String path,
    int mode,
    long sizeBytes,
    String algorithm,
    String digest,
    String target,
    String user,
    String group,
    long inode,
    int flags,
    boolean isVerified,
    boolean wasExcluded) {
  private static final int SIZES = 1028;
  private static final int STATES = 1029;
  private static final int MODES = 1030;
  private static final int DIGESTS = 1035;
  private static final int TARGETS = 1036;
  private static final int FLAGS = 1037;
  private static final int USERS = 1039;
  private static final int GROUPS = 1040;
  private static final int VERIFY_FLAGS = 1045;
  private static final int DEVICES = 1095;
  private static final int INODES = 1096;
  private static final int DIRECTORY_INDEXES = 1116;
  private static final int BASE_NAMES = 1117;
  private static final int DIRECTORY_NAMES = 1118;
  private static final int LONG_SIZES = 5008;
  private static final int DIGEST_ALGORITHM = 5011;

  private static final int STATE_NOT_INSTALLED = 2;
  private static final int VERIFY_DIGEST = 1;
  private static final int CONFIG = 1;
  private static final int DOC = 1 << 1;
  private static final int NO_REPLACE = 1 << 4;
  private static final int GHOST = 1 << 6;
  private static final int TYPE = 0170000;
  private static final int PATH_MAX = 4096;

  static List<RpmFile> all(RpmHeader header) throws InvalidFileException {
    List<String> names = header.strings(BASE_NAMES);
    List<String> directories = header.strings(DIRECTORY_NAMES);
    List<String> digests = header.strings(DIGESTS);
    List<String> targets = header.strings(TARGETS);
    List<String> users = header.strings(USERS);
    List<String> groups = header.strings(GROUPS);
    long[] parents = header.numbers(DIRECTORY_INDEXES);
    long[] sizes = header.numbers(header.entry(LONG_SIZES) == null ? SIZES : LONG_SIZES);
    long[] modes = header.numbers(MODES);
    long[] flags = header.numbers(FLAGS);
    long[] verified = header.numbers(VERIFY_FLAGS);
    long[] states = header.numbers(STATES);
    long[] devices = header.numbers(DEVICES);
    long[] inodes = header.numbers(INODES);
    require(
        IntStream.of(
                digests.size(),
                targets.size(),
                users.size(),
                groups.size(),
                parents.length,
                sizes.length,
                modes.length,
                flags.length)
            .allMatch(count -> count == names.size()));
    String algorithm = algorithm(at(header.numbers(DIGEST_ALGORITHM), 0));
    List<RpmFile> files = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      require(parents[i] >= 0 && parents[i] < directories.size() && sizes[i] >= 0);
      String path = directories.get((int) parents[i]) + names.get(i);
      require(path.startsWith("/"));
      files.add(
          new RpmFile(
              path,
              (int) modes[i],
              sizes[i],
              algorithm,
              digests.get(i),
              targets.get(i),
              users.get(i),
              groups.get(i),
              at(inodes, i) == 0 ? 0 : at(devices, i) << 32 | inodes[i],
              (int) flags[i],
              (at(verified, i) & VERIFY_DIGEST) != 0,
              at(states, i) == STATE_NOT_INSTALLED));
    }
    return files;
  }

  /** The regular files that a package ships under one of these names. */
  static List<PackagedFile> named(RpmHeader header, Set<String> wanted)
      throws InvalidFileException {
    List<String> names = header.strings(BASE_NAMES);
    int[] indexes =
        IntStream.range(0, names.size())
            .filter(i -> wanted.contains(decode(names.get(i))))
            .limit(PackagedFile.MAX_PER_PACKAGE)
            .toArray();
    if (indexes.length == 0) {
      return List.of();
    }
    List<String> directories = header.strings(DIRECTORY_NAMES);
    List<String> digests = header.strings(DIGESTS);
    long[] parents = header.numbers(DIRECTORY_INDEXES);
    require(digests.size() == names.size() && parents.length == names.size());
    String algorithm = algorithm(at(header.numbers(DIGEST_ALGORITHM), 0));
    List<PackagedFile> files = new ArrayList<>();
    for (int i : indexes) {
      require(parents[i] >= 0 && parents[i] < directories.size());
      String directory = directories.get((int) parents[i]);
      // Links and ghosts have no digest.
      if (!digests.get(i).isEmpty() && directory.length() < PATH_MAX) {
        files.add(new PackagedFile(decode(directory + names.get(i)), algorithm, digests.get(i)));
      }
    }
    return files;
  }

  private static String decode(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private static void require(boolean isValid) throws InvalidFileException {
    if (!isValid) {
      throw new InvalidFileException("a package's file list is damaged");
    }
  }

  /** An element of an optional tag, or 0. */
  private static long at(long[] values, int index) {
    return index < values.length ? values[index] : 0;
  }

  /** Translates OpenPGP's number for a hash algorithm. */
  private static String algorithm(long number) throws InvalidFileException {
    return switch ((int) number) {
      case 0, 1 -> "MD5";
      case 2 -> "SHA-1";
      case 8 -> "SHA-256";
      case 9 -> "SHA-384";
      case 10 -> "SHA-512";
      case 11 -> "SHA-224";
      case 12 -> "SHA3-256";
      case 14 -> "SHA3-512";
      default -> throw new InvalidFileException("unknown file digest algorithm " + number);
    };
  }

  public boolean isRegular() {
    return (mode & TYPE) == 0100000;
  }

  public boolean isDirectory() {
    return (mode & TYPE) == 0040000;
  }

  public boolean isSymbolicLink() {
    return (mode & TYPE) == 0120000;
  }

  public boolean isConfiguration() {
    return (flags & CONFIG) != 0;
  }

  /** Whether an upgrade leaves a modified copy in place. */
  public boolean isNoReplace() {
    return (flags & NO_REPLACE) != 0;
  }

  public boolean isDocumentation() {
    return (flags & DOC) != 0;
  }

  /** Whether the package owns the file without shipping it. */
  public boolean isGhost() {
    return (flags & GHOST) != 0;
  }
}
