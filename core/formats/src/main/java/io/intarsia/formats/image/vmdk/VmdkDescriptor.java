package io.intarsia.formats.image.vmdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.TextSignature;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text that describes a VMDK disk: {@code key=value} lines and one line for each extent, such
 * as {@code RW 4192256 FLAT "disk-flat.vmdk" 0}.
 *
 * @param contentId changes when the disk is written; {@link #NO_PARENT} when it is not stated
 * @param parentContentId the parent's content ID when this image was created
 * @param parentName as the image states it
 * @param parentUuid VirtualBox's only mark of a differencing disk; null in a base disk
 * @param tracked whether the disk has a change tracking (CTK) file
 * @param sectorBytes that the guest sees; 0 when it is not stated
 */
record VmdkDescriptor(
    long contentId,
    long parentContentId,
    @Nullable String parentName,
    @Nullable String parentUuid,
    List<Extent> extents,
    boolean tracked,
    int sectorBytes) {
  static final long NO_PARENT = 0xFFFFFFFFL;
  private static final int MAX_EXTENTS = 4096;

  /** In UTF-16, a zero byte comes before this many characters. */
  private static final int MIN_CHARS = 4;

  private static final Pattern ENCODING =
      Pattern.compile("(?im)^\\s*encoding\\s*=\\s*\"?([\\w.:-]+)");

  /** VMware writes Windows code pages under ICU's names, which Java lacks or defines otherwise. */
  private static final Map<String, String> CODE_PAGES =
      Map.of(
          "shift_jis", "windows-31j",
          "big5", "x-windows-950",
          "gbk", "x-mswin-936",
          "windows-936-2000", "x-mswin-936",
          "windows-949-2000", "x-windows-949",
          "windows-950-2000", "x-windows-950",
          "windows-874-2000", "x-windows-874");

  private static final Pattern EXTENT =
      Pattern.compile(
          "(RW|RDONLY|NOACCESS)\\s+(\\d{1,18})\\s+(\\w+)(?:\\s+\"([^\"]*)\"(?:\\s+(\\d{1,18}))?)?.*");

  /**
   * An extent of a type such as {@code FLAT}, starting at sector {@code startSector} of its file.
   */
  record Extent(String access, long sectors, String type, String name, long startSector) {
    /** Whether a parent's data shows through where the extent has none. */
    boolean isSparse() {
      return type.endsWith("SPARSE");
    }
  }

  /** Parses the text up to the first zero, in the encoding that it declares, or else UTF-8. */
  static VmdkDescriptor parse(String where, byte[] bytes) throws IOException {
    String ascii = TextSignature.of(bytes);
    Matcher declared = ENCODING.matcher(ascii);
    Charset charset = declared.find() ? charset(declared.group(1)) : UTF_8;
    String text = new String(bytes, charset).replace("\uFEFF", "");
    int end = text.indexOf(0);
    if (end >= 0 && end < MIN_CHARS && ascii.length() >= MIN_CHARS) {
      throw new UnsupportedException(where, "the VMDK descriptor is UTF-16; save it as UTF-8");
    }
    long contentId = NO_PARENT;
    long parentContentId = NO_PARENT;
    String parentName = null;
    String parentUuid = null;
    boolean tracked = false;
    int sectorBytes = 0;
    List<Extent> extents = new ArrayList<>();
    for (String raw : text.substring(0, end < 0 ? text.length() : end).lines().toList()) {
      String line = raw.strip();
      Matcher extent = EXTENT.matcher(line);
      if (extent.matches()) {
        extents.add(extent(where, extent));
        continue;
      }
      int equals = line.indexOf('=');
      if (line.startsWith("#") || equals < 0) {
        continue;
      }
      String value = unquoted(line.substring(equals + 1).strip());
      switch (line.substring(0, equals).strip().toLowerCase(Locale.ROOT)) {
        case "cid" -> contentId = contentId(where, value);
        case "parentcid" -> parentContentId = contentId(where, value);
        case "parentfilenamehint" -> parentName = value.isEmpty() ? null : value;
        case "ddb.uuid.parent" -> parentUuid = value.matches("[-0{} ]*") ? null : value;
        case "changetrackpath" -> tracked = true;
        case "ddb.logicalsectorsize" -> sectorBytes = value.equals("4096") ? 4096 : 512;
        case "encryption.keysafe" ->
            throw new UnsupportedException(where, "VMDK encryption is not supported");
        default -> {}
      }
    }
    if (extents.size() > MAX_EXTENTS) {
      throw new UnsupportedException(
          where, "the VMDK disk has " + extents.size() + " extents; the limit is " + MAX_EXTENTS);
    }
    return new VmdkDescriptor(
        contentId, parentContentId, parentName, parentUuid, extents, tracked, sectorBytes);
  }

  private static Charset charset(String name) {
    return Charset.forName(CODE_PAGES.getOrDefault(name.toLowerCase(Locale.ROOT), name), UTF_8);
  }

  /** Rejects a file name that was not decoded. Elsewhere, such bytes do no harm. */
  static String fileName(String where, String name) throws MalformedException {
    if (name.contains("\uFFFD")) {
      throw new MalformedException(
          where,
          "the file name '"
              + name
              + "' is not in the VMDK descriptor's encoding; correct its line 'encoding'");
    }
    return name;
  }

  private static Extent extent(String where, Matcher line) throws IOException {
    String name = line.group(4);
    String startSector = line.group(5);
    Extent extent =
        new Extent(
            line.group(1),
            Long.parseLong(line.group(2)),
            line.group(3),
            name == null ? "" : name,
            startSector == null ? 0 : Long.parseLong(startSector));
    if (extent.sectors == 0
        || extent.sectors > VmdkLayout.MAX_SECTORS
        || extent.startSector > VmdkLayout.MAX_SECTORS) {
      throw new MalformedException(where, "invalid VMDK extent: " + line.group());
    }
    return extent;
  }

  private static String unquoted(String value) {
    boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
    return quoted ? value.substring(1, value.length() - 1) : value;
  }

  private static long contentId(String where, String hex) throws MalformedException {
    try {
      return Long.parseLong(hex, 16) & 0xFFFFFFFFL;
    } catch (NumberFormatException e) {
      throw new MalformedException(where, "invalid VMDK content id: " + hex);
    }
  }

  /** Files of the extents. */
  List<String> fileNames() {
    return extents.stream().map(Extent::name).filter(name -> !name.isEmpty()).toList();
  }

  /** Each program marks a differencing disk in its own way, so any one mark is enough. */
  boolean hasParent() {
    return parentContentId != NO_PARENT
        || ((parentName != null || parentUuid != null)
            && (extents.isEmpty() || extents.stream().anyMatch(Extent::isSparse)));
  }
}
