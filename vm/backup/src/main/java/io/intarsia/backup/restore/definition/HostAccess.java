package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what of the host a restored VM gets, and keeps the account of it for the user. */
final class HostAccess {
  /** Attributes that say which thing of the host an element means. */
  private static final List<String> NAMING =
      List.of(
          "file",
          "path",
          "dir",
          "dev",
          "evdev",
          "socket",
          "pool",
          "volume",
          "name",
          "host",
          "service",
          "port",
          "value",
          "id",
          "uuid",
          "bus",
          "slot",
          "function");

  /** Elements that say how the guest sees a device. */
  private static final Set<String> OF_GUEST = Set.of("target", "driver", "alias", "address");

  private final boolean besideOriginal;
  private final boolean trusted;
  private final Set<String> granted = new LinkedHashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();

  HostAccess(boolean besideOriginal, boolean trusted) {
    this.besideOriginal = besideOriginal;
    this.trusted = trusted;
  }

  boolean isBesideOriginal() {
    return besideOriginal;
  }

  /** Whether the VM gets something that it changes, or that only one VM can have. */
  boolean allowsExclusive(String what) {
    if (besideOriginal) {
      note("left out, since the original has it: " + what);
      return false;
    }
    return allowsPrivileged(what);
  }

  /** Whether the VM gets something that disturbs no other VM, but that not everybody may have. */
  boolean allowsPrivileged(String what) {
    if (trusted) {
      grant(what);
    } else {
      note("left out without --trust: " + what);
    }
    return trusted;
  }

  /** Whether the VM may read a file. */
  boolean allowsReading(String what, String file) {
    if (!isPublic(file)) {
      return allowsPrivileged(what + " " + file);
    }
    grant(what + " " + file);
    return true;
  }

  private static boolean isPublic(String file) {
    try {
      Path path = Path.of(file);
      PosixFileAttributes is = Files.readAttributes(path, PosixFileAttributes.class);
      return path.isAbsolute()
          && is.isRegularFile()
          && is.size() > 0 // those of /proc have no size, and differ for each process
          && is.permissions().contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }

  /** Whether a file is known not to exist. */
  static boolean isGone(String file) {
    return Files.notExists(Path.of(file));
  }

  void grant(String what) {
    granted.add(what);
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  List<String> granted() {
    return List.copyOf(granted);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  /** An element in a few words: its name, and what it means on the host. */
  static String describe(Xml element) {
    return (element.name() + " " + meaning(element)).strip();
  }

  static String meaning(Xml element) {
    List<Xml> below = element.children();
    String own = below.isEmpty() ? element.content().strip() : "";
    String attributes = NAMING.stream().map(element::get).collect(Collectors.joining(" "));
    String others =
        below.stream()
            .filter(child -> element.name().equals("source") || !OF_GUEST.contains(child.name()))
            .map(HostAccess::meaning)
            .collect(Collectors.joining(" "));
    return String.join(" ", attributes, own, others).strip().replaceAll("\\s+", " ");
  }
}
