package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.archive.ArchiveFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The digests of an appliance's files: lines such as {@code SHA256(disk1.vmdk)= 0f3a...}. */
record OvfManifest(List<Line> lines) {
  private static final Pattern LINE =
      Pattern.compile("([\\w-]+)\\s*\\((.*)\\)\\s*=\\s*(\\p{XDigit}*)");

  /** {@code SHA256}, {@code SHA-256}, and since OpenSSL 3 {@code SHA2-256}. */
  private static final Pattern SHA = Pattern.compile("(?i)SHA-?(?:2-)?(1|256|384|512)");

  private static final String SKIP_ADVICE = "; use --skip-manifest to ignore the manifest";
  private static final int MAX_LINES = 4096;
  private static final int STEP_BYTES = 1 << 20;

  /** A file's lower-case digest, with the algorithm's {@link MessageDigest} name. */
  record Line(String algorithm, String file, String digest) {}

  /** Leaves out lines about the manifest itself: no file can hold its own digest. */
  private static OvfManifest parse(ArchiveFiles files, Attachment manifest) throws IOException {
    String where = files.where();
    String text;
    try {
      text = WrittenText.of(manifest.bytes());
    } catch (CharacterCodingException e) {
      throw new MalformedException(where, "the OVA manifest is not UTF-8 text" + SKIP_ADVICE, e);
    }
    List<Line> lines = new ArrayList<>();
    for (String raw : text.lines().toList()) {
      String line = raw.strip();
      Matcher parts = LINE.matcher(line);
      if (line.isEmpty() || (parts.matches() && isItself(files, manifest, parts.group(2)))) {
        continue;
      }
      if (!parts.matches() || parts.group(3).isEmpty() || lines.size() == MAX_LINES) {
        throw new MalformedException(where, "the OVA manifest is damaged: " + line + SKIP_ADVICE);
      }
      lines.add(
          new Line(
              algorithm(where, parts.group(1)),
              parts.group(2),
              parts.group(3).toLowerCase(Locale.ROOT)));
    }
    return new OvfManifest(lines);
  }

  /** Whether a line refers to the manifest itself, which may have been renamed since. */
  private static boolean isItself(ArchiveFiles files, Attachment manifest, String file) {
    return ApplianceArchive.isManifest(file.strip())
        && files.parts(file).stream()
            .allMatch(member -> ("/" + member.name()).endsWith("/" + manifest.name()));
  }

  private static String algorithm(String where, String stated) throws UnsupportedException {
    Matcher sha = SHA.matcher(stated);
    if (!sha.matches()) {
      throw new UnsupportedException(
          where, "unsupported digest algorithm in the manifest: " + stated + SKIP_ADVICE);
    }
    return "SHA-" + sha.group(1);
  }

  /** Verifies an appliance's files against its manifests; returns notes on missing files. */
  static List<String> checkAll(ArchiveFiles files, List<Attachment> manifests) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Attachment manifest : manifests) {
      for (Line line : parse(files, manifest).lines()) {
        if (!files.parts(line.file).isEmpty()) {
          try (ByteSource file = files.open(line.file).source()) {
            check(line, file);
          }
        } else {
          notes.add("The manifest lists " + line.file + ", which is not in the archive.");
        }
      }
    }
    return notes;
  }

  /** Reads a file and throws {@link MalformedException} if its digest differs. */
  static void check(Line line, ByteSource file) throws IOException {
    MessageDigest digest = MessageDigests.of(line.algorithm);
    byte[] step = new byte[(int) Math.min(STEP_BYTES, file.size())];
    for (long at = 0; at < file.size(); at += step.length) {
      int length = (int) Math.min(step.length, file.size() - at);
      file.read(at, step, 0, length);
      digest.update(step, 0, length);
    }
    String found = HexFormat.of().formatHex(digest.digest());
    if (!found.equals(line.digest)) {
      throw new MalformedException(
          file.description(),
          "the file's "
              + line.algorithm
              + " checksum is "
              + found
              + ", but the OVA manifest lists "
              + line.digest
              + "; if the file was changed on purpose, use --skip-manifest");
    }
  }
}
