package io.intarsia.formats.partition.lvm;

import io.intarsia.formats.MalformedException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides from a group's metadata which logical volumes have their blocks to themselves. */
final class VolumeSharing {
  /** The status and flags of a group or volume that is not being moved, merged or converted. */
  private static final Set<String> SAFE_FLAGS =
      Set.of(
          "READ",
          "WRITE",
          "WRITE_LOCKED",
          "VISIBLE",
          "RESIZEABLE",
          "EXPORTED",
          "FIXED_MINOR",
          "ACTIVATION_SKIP",
          "NOAUTOACTIVATE");

  private final Section group;

  /** Every text in a segment of any type but "striped", since each may be a volume's name. */
  private final Set<String> referenced = new HashSet<>();

  VolumeSharing(Section group) {
    this.group = group;
  }

  void addReferencesOf(Section volume) throws MalformedException {
    for (String name : volume.names()) {
      if (volume.isSection(name) && !"striped".equals(volume.section(name).optionalText("type"))) {
        Section segment = volume.section(name);
        for (String key : segment.names()) {
          referenced.add(segment.optionalText(key));
          referenced.addAll(segment.texts(key));
        }
      }
    }
  }

  /** Why a volume's blocks are not its own to drop, or null. */
  @Nullable String of(String volume) throws MalformedException {
    if (referenced.contains(volume)) {
      return "another logical volume uses its blocks";
    }
    for (Section section : List.of(group, group.section("logical_volumes").section(volume))) {
      for (String key : List.of("status", "flags")) {
        for (String flag : section.texts(key)) {
          if (!SAFE_FLAGS.contains(flag)) {
            return "the LVM flag %.40s is not known to be safe".formatted(flag);
          }
        }
      }
    }
    return null;
  }
}
