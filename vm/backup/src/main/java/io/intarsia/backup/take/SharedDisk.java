package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether one failed disk would take a store and a VM with it. Only child processes touch
 * the VMs' files, which may be on a hung mount.
 */
public final class SharedDisk {
  public static final String REMEDY =
      "move the store to another disk, or make sure that push or mirror keeps a copy elsewhere";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private SharedDisk() {}

  /**
   * A warning that names the first such VM; null if none was found.
   *
   * @param store an absolute path, which need not exist yet
   */
  public static @Nullable String warning(Virsh virsh, Path store, List<Vm> vms) {
    if (virsh.uri().matches("[^/]*//[^/].*") || Files.isRegularFile(store)) {
      return null; // the VMs are on another host, or the store is a cluster
    }
    try {
      Set<String> ofStore = devices(existingPart(store).toString());
      for (Vm vm : vms) {
        for (Xml disk : VmDisk.elements(Xml.parse(virsh.run("dumpxml", vm.uuid())))) {
          String path = path(virsh, disk);
          if (path.startsWith("/") && !Collections.disjoint(ofStore, devices(path))) {
            return "the store %s shares a disk with the VM %s, so a disk failure can destroy both"
                .formatted(store, vm.name());
          }
        }
      }
    } catch (IOException | TimeoutException e) {
      // The backup reports a VM or a disk that is unavailable.
    }
    return null;
  }

  private static Path existingPart(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path) ? path : existingPart(parent);
  }

  private static String path(Virsh virsh, Xml disk) throws IOException {
    return disk.get("type").equals("volume")
        ? virsh.run(
            "vol-path", "--pool", disk.get("source", "pool"), "--vol", disk.get("source", "volume"))
        : disk.get("source", "file") + disk.get("source", "dev");
  }

  /** The file system of a path, and all block devices beneath it or beneath a device node. */
  private static Set<String> devices(String path) throws IOException, TimeoutException {
    Set<String> devices = new HashSet<>();
    for (String mount : lines("findmnt", "-nrv", "-o", "MAJ:MIN,SOURCE", "-T", path)) {
      String[] fields = mount.strip().split(" +", 2);
      String source = path.startsWith("/dev/") ? path : fields[fields.length - 1];
      devices.add(fields[0]);
      if (source.startsWith("/dev/")) {
        devices.addAll(lines("lsblk", "-nrs", "-o", "KNAME", source));
      }
    }
    return devices;
  }

  private static List<String> lines(String... words) throws IOException, TimeoutException {
    return HostProgram.await(Programs.start(new ProcessBuilder(words)), "", TIMEOUT)
        .output()
        .lines()
        .toList();
  }
}
