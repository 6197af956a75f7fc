package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.bootmenu.BootMenu;
import io.intarsia.library.guest.BootRequirement.Kind;
import io.intarsia.library.view.StoredPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the default entries of one boot menu need.
 *
 * @param systems the places that hold a system
 */
record MenuRequirements(MountSource source, List<String> systems, BootLoaders.Found found) {
  private static final int MAX_ENTRIES = 100;

  /** The partition types for x86-64 and arm64 that systemd mounts without {@code root=}. */
  private static final Set<String> DISCOVERABLE_ROOTS =
      Set.of("4f68bce3-e8cd-4db1-96e7-fbcaf984b709", "b921b045-1df0-41c3-af44-4c6f280d3fae");

  List<BootRequirement> list() throws IOException {
    List<BootRequirement> all = new ArrayList<>();
    BootMenu.Failure failure = found.menu().failure();
    all.add(
        requirement(
            Kind.LOADER_DEVICE,
            true,
            failure != null && failure.isMissingDevice() ? failure.text() : null));
    all.add(requirement(Kind.KERNEL, false, failure == null ? null : failure.text()));
    List<BootEntry> entries =
        found.menu().defaults().stream()
            .filter(each -> each.kind() == BootEntry.Kind.LINUX)
            .limit(MAX_ENTRIES)
            .toList();
    for (BootEntry entry : entries) {
      if (namesRoot(entry)) {
        all.add(root(entry));
      }
      addVolumes(entry, all);
    }
    if (!entries.isEmpty() && found.menu().unknown() == null) {
      // A kernel that gets no command line at all may have one built in.
      boolean isKnown =
          entries.stream().anyMatch(each -> namesRoot(each) || each.options().isBlank())
              || source.image().places().stream()
                  .anyMatch(place -> DISCOVERABLE_ROOTS.contains(place.type()));
      all.add(requirement(Kind.ROOT_ARGUMENT, false, isKnown ? null : "names no root device"));
    }
    return all;
  }

  private static boolean namesRoot(BootEntry entry) {
    return !entry.argument("root").matches("(\\w+=)?");
  }

  private BootRequirement root(BootEntry entry) throws IOException {
    String device = entry.argument("root");
    Fstab.Line line =
        new Fstab.Line(
            Fstab.device(device),
            "/",
            entry.argument("rootfstype"),
            List.of(entry.argument("rootflags").split(",", -1)).reversed());
    String problem =
        source.problem(
            line,
            found.place().name(),
            List.of(),
            place -> systems.isEmpty() || systems.contains(place.name()));
    return requirement(
        Kind.ROOT_DEVICE,
        true,
        problem == null ? null : "sets root=" + device + ", which " + problem);
  }

  /** dracut waits for each of these. */
  private void addVolumes(BootEntry entry, List<BootRequirement> all) {
    for (String name : List.of("rd.lvm.lv", "rd.lvm.vg", "rd.md.uuid")) {
      for (String value : entry.arguments(name).stream().limit(MAX_ENTRIES).toList()) {
        boolean exists =
            source.image().places().stream().anyMatch(place -> isVolume(place, name, value));
        String argument = name + "=" + value;
        all.add(
            new BootRequirement(
                Kind.VOLUME,
                argument,
                true,
                exists ? null : describe("sets " + argument + ", which is not in the image")));
      }
    }
  }

  private static boolean isVolume(StoredPlace place, String argument, String value) {
    return switch (argument) {
      case "rd.lvm.lv" -> place.name().equals(value);
      case "rd.lvm.vg" -> place.name().startsWith(value + "/");
      default ->
          place.uuid() != null
              && place.uuid().replaceAll("[-:]", "").equalsIgnoreCase(value.replaceAll("[-:]", ""));
    };
  }

  private BootRequirement requirement(Kind kind, boolean mustBeInImage, @Nullable String problem) {
    return new BootRequirement(
        kind, found.file(), mustBeInImage, problem == null ? null : describe(problem));
  }

  private String describe(String problem) {
    return "the boot menu " + found.place().name() + ":" + found.file() + " " + problem;
  }
}
