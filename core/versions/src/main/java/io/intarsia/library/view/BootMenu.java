package io.intarsia.library.view;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of a boot directory, as the Boot Loader Specification defines and orders them. */
final class BootMenu {
  private static final int MAX_ENTRIES = 100;
  private static final int MAX_BYTES = 1 << 16;
  private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

  /** A file name, with the optional boot counters for tries left and tries done. */
  private static final Pattern NAME = Pattern.compile("(.*?)(?:\\+(\\d+)(?:-\\d+)?)?\\.conf");

  /** Without a sort key, the version precedes the file name, as it does for OSTree itself. */
  private static final Comparator<Entry> ORDER =
      Comparator.comparing(Entry::isBad)
          .thenComparing(entry -> entry.value("sort-key").isEmpty())
          .thenComparing(entry -> entry.value("sort-key"))
          .thenComparing(
              entry -> entry.value("sort-key").isEmpty() ? "" : entry.value("machine-id"))
          .thenComparing(entry -> entry.value("version"), BootMenu::newestFirst)
          .thenComparing(Entry::id, BootMenu::newestFirst);

  private final ChunkReader reader;
  private final FileSystemManifest fs;
  private final String directory;

  /** An entry; a bad one has used up its tries to boot. */
  record Entry(String id, boolean isBad, String text) {

    /** The values of all lines with this key, separated by spaces. */
    String value(String key) {
      return values(text, key + "[ \\t]+");
    }

    /** The value of a kernel argument, or null. */
    @Nullable String argument(String name) {
      return Stream.of(value("options").replace("\"", "").split("\\s+", -1))
          .filter(word -> word.startsWith(name + "="))
          .map(word -> word.substring(name.length() + 1))
          .findFirst()
          .orElse(null);
    }
  }

  /** The {@code directory} contains {@code loader}, and has no final slash. */
  BootMenu(ChunkReader reader, FileSystemManifest fs, String directory) {
    this.reader = reader;
    this.fs = fs;
    this.directory = directory;
  }

  /** The entries in the order of the menu. */
  List<Entry> entries() throws IOException {
    List<Entry> entries = new ArrayList<>();
    DirectoryEntry found = find("/loader/entries");
    if (found != null && found.type() == FileType.DIRECTORY) {
      DirectoryObject.read(
          reader::readObject,
          found.requireDirectory(),
          file -> {
            Matcher name = NAME.matcher(new String(file.name(), StandardCharsets.UTF_8));
            if (file.type() == FileType.FILE && name.matches()) {
              if (entries.size() == MAX_ENTRIES) {
                throw new LibraryException("there are more than " + MAX_ENTRIES + " boot entries");
              }
              String text = ContentBytes.text(reader, file, MAX_BYTES);
              entries.add(new Entry(name.group(1), "0".equals(name.group(2)), text));
            }
          });
    }
    entries.sort(ORDER);
    return entries;
  }

  /**
   * The entry that the settings of GRUB or systemd-boot name as the default, or null. Whether the
   * boot loader obeys depends on its script and on the firmware's variables.
   */
  @Nullable Entry configuredDefault(List<Entry> entries) throws IOException {
    List<String> names =
        List.of(
            values(text("/loader/loader.conf"), "default[ \\t]+"),
            values(text("/grub2/grubenv"), "saved_entry="),
            values(text("/grub/grubenv"), "saved_entry="));
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (Stream.of(entry.id, entry.id + ".conf", entry.value("title"), Integer.toString(i))
          .anyMatch(name -> !name.isEmpty() && names.contains(name))) {
        return entry;
      }
    }
    return null;
  }

  private @Nullable DirectoryEntry find(String path) throws IOException {
    byte[] bytes = (directory + path).getBytes(StandardCharsets.UTF_8);
    TreePath found = TreePath.find(reader::readObject, fs, bytes, true);
    return found == null ? null : found.entry();
  }

  private String text(String path) throws IOException {
    DirectoryEntry file = find(path);
    return file == null ? "" : ContentBytes.text(reader, file, MAX_BYTES);
  }

  private static String values(String text, String prefix) {
    return Pattern.compile("(?m)^[ \\t]*" + prefix + "(.*)$")
        .matcher(text)
        .results()
        .map(line -> line.group(1).strip())
        .collect(Collectors.joining(" "));
  }

  /** Compares runs of digits as numbers. */
  private static int newestFirst(String a, String b) {
    return padded(b).compareTo(padded(a));
  }

  private static String padded(String version) {
    return DIGITS
        .matcher(version)
        .replaceAll(run -> "0".repeat(18 - run.group().length()) + run.group());
  }
}
