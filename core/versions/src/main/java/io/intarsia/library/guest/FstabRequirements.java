package io.intarsia.library.guest;

import io.intarsia.library.guest.BootRequirement.Kind;
import io.intarsia.library.guest.GuestFileSystems.Root;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the {@code /etc/fstab} of one system needs. */
final class FstabRequirements {
  private static final Set<String> SYSTEM_DIRECTORIES =
      Set.of("/", "/usr", "/boot", "/boot/efi", "/efi");
  private static final Set<String> OPTIONAL =
      Set.of("nofail", "noauto", "nobootwait", "_netdev", "x-systemd.automount");

  private final MountSource source;
  private final String place;
  private final List<Fstab.Line> fstab;

  /** The devices that the system sets up from {@code /etc/crypttab}. */
  private final List<String> encrypted;

  FstabRequirements(MountSource source, Root system) throws IOException {
    GuestDirectory files = GuestDirectory.of(source.fileSystems().reader(), system);
    this.source = source;
    this.place = system.partition();
    this.fstab = Fstab.read(files.text("/etc/fstab"));
    this.encrypted =
        files
            .text("/etc/crypttab")
            .lines()
            .map(line -> "/dev/mapper/" + line.strip().split("\\s", 2)[0])
            .toList();
  }

  /**
   * Lists the requirements.
   *
   * @param prefix tells this system from the version's others, as in {@code p2:}
   * @param boots whether it is the system that boots
   */
  List<BootRequirement> list(String prefix, boolean boots) throws IOException {
    List<BootRequirement> found = new ArrayList<>();
    for (Fstab.Line line : fstab) {
      boolean isRoot = line.directory().equals("/");
      if (isRoot || isRequired(line)) {
        String problem = isRoot ? rootProblem(line) : source.problem(line, place, fstab, _ -> true);
        found.add(
            new BootRequirement(
                isRoot ? Kind.ROOT_ENTRY : Kind.MOUNT,
                prefix + line.directory(),
                boots && mustBeInImage(line),
                problem == null
                    ? null
                    : "%s/etc/fstab mounts %s from %s, which %s"
                        .formatted(prefix, line.directory(), line.device(), problem)));
      }
    }
    return found;
  }

  /** The root is already mounted when its entry is read, so the type does not matter. */
  private @Nullable String rootProblem(Fstab.Line line) throws IOException {
    return source.problem(
        new Fstab.Line(line.device(), "/", "auto", line.options()),
        place,
        List.of(),
        each -> each.name().equals(place));
  }

  private boolean isRequired(Fstab.Line line) throws IOException {
    return DiskMounts.isExpected(line)
        && line.options().stream().noneMatch(OPTIONAL::contains)
        && !encrypted.contains(line.device())
        && (SYSTEM_DIRECTORIES.contains(line.directory())
            || !source.fileSystems().devices(place, fstab).isOnAnotherDisk(line.device()));
  }

  /** Whether it is a part of the system, or on the root's own disk or volume group. */
  private boolean mustBeInImage(Fstab.Line line) {
    String disk = FstabDevices.kernelDisk(line.device());
    String group = place.substring(0, Math.max(0, place.indexOf('/')));
    return SYSTEM_DIRECTORIES.contains(line.directory())
        || line.device().equals(Fstab.rootDevice(fstab))
        || (disk != null && disk.equals(FstabDevices.kernelDisk(Fstab.rootDevice(fstab))))
        || (!group.equals("md")
            && line.device()
                .matches(
                    "/dev/(%s/|mapper/%s-)[^-].*"
                        .formatted(Pattern.quote(group), Pattern.quote(group.replace("-", "--")))));
  }
}
