package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a restored VM.
 *
 * @param text libvirt's XML
 * @param granted the host resources that the VM uses
 * @param notes how the VM differs from the stored one, one sentence each
 * @param disconnectedMacs MAC addresses of the NICs that were disconnected
 */
public record Definition(
    String text, List<String> granted, List<String> notes, List<String> disconnectedMacs) {

  /**
   * The replacements for the original's files.
   *
   * @param disks by the targets of the stored disks
   * @param variables the file for the UEFI variables; null for a VM without any
   * @param media the images of CD-ROM drives, by their targets
   * @param bootFiles the kernel and the files that accompany it, by their elements
   * @param encryption the {@code encryption} elements of the new files that have one, by target
   */
  public record Storage(
      Map<String, DiskSource> disks,
      @Nullable Path variables,
      Map<String, Path> media,
      Map<String, Path> bootFiles,
      Map<String, Xml> encryption) {}

  /**
   * Rewrites a stored definition.
   *
   * @param trusted whether the VM may use all host resources that the definition names
   * @throws LibraryException if the VM cannot do without a resource that it may not use
   */
  public static Definition of(
      String stored, Identity identity, Storage storage, Host host, boolean trusted)
      throws IOException {
    Xml domain = Xml.parse(stored);
    HostAccess access = new HostAccess(identity.besideOriginal(), trusted);
    checkNamespaces(domain, access);
    identity.writeInto(domain);
    BootFiles.rewrite(domain, storage, access);
    Disks.rewrite(domain, storage, access);
    List<String> down = Nics.rewrite(domain, host, access);
    Devices.rewrite(domain, host, access);
    return new Definition(domain.toString(), access.granted(), access.notes(), down);
  }

  /** For a VM whose original may be running on another host. It keeps its addresses. */
  public Definition disconnectedFrom(String otherHost) throws IOException {
    Xml domain = Xml.parse(text);
    List<String> macs = Nics.disconnectAll(domain);

    String note =
        "the original may still run on host "
            + otherHost
            + ", so this VM is a copy with its own UUID and backups; --original-gone keeps the"
            + " UUID, and the NICs connected";
    return new Definition(
        domain.toString(),
        granted,
        Stream.concat(notes.stream(), Stream.of(note)).toList(),
        Stream.concat(disconnectedMacs.stream(), macs.stream()).toList());
  }

  /**
   * libvirt writes namespaces only in the metadata and for extensions such as {@code
   * qemu:commandline}. Elsewhere it would interpret a prefixed name differently from this package.
   */
  private static void checkNamespaces(Xml domain, HostAccess access) throws LibraryException {
    for (Xml part : domain.children()) {
      if (hasNamespace(part) && !part.name().equals("metadata")) {
        if (!access.allowsPrivileged(HostAccess.describe(part))) {
          part.remove();
        }
      } else if (!part.name().equals("metadata")
          && part.tree().anyMatch(Definition::hasNamespace)) {
        throw new LibraryException(
            "invalid VM definition: unexpected XML namespace in <" + part.name() + ">");
      }
    }
  }

  private static boolean hasNamespace(Xml element) {
    return element.name().contains(":")
        || element.attributes().keySet().stream()
            .anyMatch(name -> name.contains(":") || name.equals("xmlns"));
  }
}
