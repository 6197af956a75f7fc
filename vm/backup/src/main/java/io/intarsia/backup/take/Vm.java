package io.intarsia.backup.take;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A VM that libvirt knows. */
public record Vm(String uuid, String name) {

  /** The VM that a backup was taken of. */
  static Vm of(StoredMachine backup) throws IOException {
    Xml domain = Xml.parse(backup.definition());
    return new Vm(domain.text("uuid"), domain.text("name"));
  }

  /** All VMs of a host, running or not, sorted by name. */
  public static List<Vm> all(Virsh virsh) throws IOException {
    return withTransientDomains(virsh).stream().filter(vm -> !TransientDomain.isOne(vm)).toList();
  }

  static List<Vm> withTransientDomains(Virsh virsh) throws IOException {
    List<Vm> all = new ArrayList<>();
    for (String line : virsh.lines("list", "--all", "--uuid", "--name")) {
      String[] words = line.strip().split(" +", 2);
      all.add(new Vm(words[0], words[words.length - 1]));
    }
    all.sort(Comparator.comparing(Vm::name));
    return all;
  }

  /**
   * The VM with a name or a UUID.
   *
   * @throws LibraryException if there is none
   */
  public static Vm find(Virsh virsh, String name) throws IOException {
    for (Vm vm : all(virsh)) {
      if (vm.is(name)) {
        return vm;
      }
    }
    throw new LibraryException(
        "there is no VM '"
            + name
            + "' at "
            + virsh.uri()
            + "; run 'virsh list --all' to list the VMs");
  }

  /**
   * A host's VMs, and those that only the store knows. A renamed VM has only its new name, so that
   * settings for the old one are reported and not silently ignored.
   */
  public static List<Vm> known(List<Vm> own, List<BackupStatus> stored) {
    List<Vm> known = new ArrayList<>(own);
    for (BackupStatus each : stored) {
      if (own.stream().noneMatch(vm -> vm.uuid().equalsIgnoreCase(each.uuid()))) {
        known.add(new Vm(each.uuid(), each.vm()));
      }
    }
    return known;
  }

  /** The names of its disks, such as {@code vda}, without CD-ROMs and floppies. */
  public List<String> diskTargets(Virsh virsh) throws IOException {
    return VmSurvey.of(virsh, this, /* mayTaint= */ false).diskNames();
  }

  /** Whether the text is its name or UUID. */
  public boolean is(String word) {
    return name.equals(word) || uuid.equalsIgnoreCase(word);
  }
}
