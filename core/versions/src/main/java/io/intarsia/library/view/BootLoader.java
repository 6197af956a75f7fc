package io.intarsia.library.view;

import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The boot loader configuration in one file system: an EFI or boot partition, or a root. */
record BootLoader(StoredPlace place, GuestDirectory files) {
  private static final int MAX_DEVICES = 32;
  private static final List<String> DIRECTORIES = List.of("", "/boot");

  /** Only the first that exists counts, because an upgrade may leave an older one behind. */
  private static final List<String> SCRIPTS =
      List.of(
          "/grub2/grub.cfg",
          "/grub/grub.cfg",
          "/grub/grub.conf",
          "/grub/menu.lst",
          "/extlinux/extlinux.conf",
          "/extlinux.conf",
          "/syslinux/syslinux.cfg",
          "/syslinux.cfg");

  private static final Pattern SEARCH =
      Pattern.compile(
          "(?m)^[ \\t]*search.{0,80}fs[-_]uuid.{0,200}?[ '\"](\\p{XDigit}{8}-[-\\p{XDigit}]{27})");

  boolean exists() throws IOException {
    return !files.list("/EFI").isEmpty()
        || files.has("/bootmgr")
        || files.has("/ntldr")
        || !defaultRoots().isEmpty();
  }

  /** The devices from which a GRUB in this EFI partition loads its menu. */
  List<String> menuDevices() throws IOException {
    List<String> devices = new ArrayList<>();
    for (String vendor : files.list("/EFI")) {
      String script = files.text(vendor + "/grub.cfg");
      Matcher search = SEARCH.matcher(script);
      if (!script.contains("menuentry") && search.find()) {
        devices.add("UUID=" + search.group(1));
      }
    }
    return devices;
  }

  /** As {@link BootScript#defaultRoots}, for all menus. */
  List<String> defaultRoots() throws IOException {
    Set<String> roots = new LinkedHashSet<>();
    for (String vendor : files.list("/EFI")) {
      roots.addAll(script(vendor + "/grub.cfg", List.of()).defaultRoots());
    }
    for (String directory : DIRECTORIES) {
      try {
        roots.addAll(defaultRoots(directory));
      } catch (LibraryException
          | DamagedException
          | MissingChunkException
          | InvalidObjectException e) {
        // An unreadable menu decides nothing.
      }
    }
    return roots.stream().limit(MAX_DEVICES).toList();
  }

  private List<String> defaultRoots(String directory) throws IOException {
    BootMenu menu = new BootMenu(files.reader(), files.fs(), files.path() + directory);
    List<BootMenu.Entry> entries = menu.entries();
    for (String name : SCRIPTS) {
      List<String> roots = script(directory + name, entries).defaultRoots();
      if (!roots.isEmpty()) {
        return roots;
      }
    }
    if (entries.isEmpty()) {
      return List.of();
    }
    BootMenu.Entry configured = menu.configuredDefault(entries);
    // A default that names no entry may be a pattern, or be saved in the firmware.
    boolean isUnknown =
        files
            .text(directory + "/loader/loader.conf")
            .lines()
            .anyMatch(line -> line.startsWith("default"));
    return (configured != null ? List.of(configured) : isUnknown ? entries : entries.subList(0, 1))
        .stream().map(entry -> Objects.requireNonNullElse(entry.argument("root"), "")).toList();
  }

  private BootScript script(String path, List<BootMenu.Entry> entries) throws IOException {
    String text = files.text(path);
    String environment = path.substring(0, path.lastIndexOf('/')) + "/grubenv";
    return new BootScript(text, text.isEmpty() ? "" : files.text(environment), entries);
  }
}
