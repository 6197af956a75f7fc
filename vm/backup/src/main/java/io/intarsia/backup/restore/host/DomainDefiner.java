package io.intarsia.backup.restore.host;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defines a VM, leaving out the non-essential devices that this libvirt refuses. The capabilities
 * do not cover all devices, so it tries them one by one.
 *
 * @param definition libvirt's XML, with a UUID so that each attempt replaces the previous one
 */
public record DomainDefiner(Virsh virsh, String definition, HostFindings findings) {
  /** Devices that a guest boots without. Each comes after those that it may depend on. */
  private static final List<String> OPTIONAL =
      List.of(
          "interface",
          "video",
          "graphics",
          "audio",
          "sound",
          "channel",
          "redirdev",
          "smartcard",
          "input",
          "watchdog",
          "rng",
          "panic",
          "memballoon",
          "vsock",
          "crypto",
          "pstore");

  /**
   * Defines it.
   *
   * @throws LibraryException if libvirt refuses an essential part
   */
  public void define() throws IOException {
    if (refusal(Set.of()) == null) {
      return;
    }
    List<Xml> optional = optional(Xml.parse(definition));
    Set<Integer> omitted = new TreeSet<>(IntStream.range(0, optional.size()).boxed().toList());
    LibvirtException essential = refusal(omitted);
    if (essential != null) {
      throw new LibraryException(
          "this host rejected the VM's definition, so nothing was restored: "
              + essential.getMessage()
              + "; pass a corrected copy of the backup's domain.xml with --definition FILE",
          essential);
    }
    // A refused definition leaves the last accepted one in place.
    for (int i = 0; i < optional.size(); i++) {
      omitted.remove(i);
      if (refusal(omitted) != null) {
        omitted.add(i);
        findings.changes().add("omitted (unsupported on this host): " + describe(optional.get(i)));
      }
    }
  }

  private static List<Xml> optional(Xml domain) {
    return Stream.concat(
            OPTIONAL.stream().flatMap(name -> domain.all("devices/" + name).stream()),
            domain.all("features/hyperv").stream().flatMap(each -> each.children().stream()))
        .toList();
  }

  /** Defines the VM without some optional parts. Returns null if libvirt accepts that. */
  private @Nullable LibvirtException refusal(Set<Integer> omitted) throws IOException {
    Xml domain = Xml.parse(definition);
    List<Xml> optional = optional(domain);
    omitted.forEach(index -> optional.get(index).remove());
    try {
      virsh.send(domain.toString(), "define", Virsh.DOCUMENT);
      return null;
    } catch (LibvirtException e) {
      return e;
    }
  }

  private static String describe(Xml part) {
    return String.join(
            " ", part.name(), part.get("type"), part.get("model"), part.get("model", "type"))
        .strip()
        .replaceAll(" +", " ");
  }
}
