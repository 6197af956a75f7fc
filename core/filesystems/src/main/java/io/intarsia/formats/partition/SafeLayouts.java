package io.intarsia.formats.partition;

import io.intarsia.formats.partition.Volume.Mapping;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The partitions and volumes whose bytes belong to their contents alone, and so may be dropped. */
public final class SafeLayouts {
  private static final Set<Mapping> MAPPINGS = Set.of(Mapping.LINEAR, Mapping.STRIPED);

  /** FAT, NTFS and exFAT, also hidden; recovery; Linux swap, data and LVM; boot; EFI system. */
  private static final Set<Integer> MBR_TYPES =
      Set.of(
          0x01, 0x04, 0x06, 0x07, 0x0B, 0x0C, 0x0E, 0x11, 0x14, 0x16, 0x17, 0x1B, 0x1C, 0x1E, 0x27,
          0x82, 0x83, 0x8E, 0xEA, 0xEF);

  private static final Set<String> GPT_TYPES =
      Set.of(
          "c12a7328-f81f-11d2-ba4b-00a0c93ec93b", // EFI system
          "ebd0a0a2-b9e5-4433-87c0-68b6b72699c7", // Microsoft basic data
          "de94bba4-06d1-4d40-a16a-bfd50179d6ac", // Windows recovery
          "0fc63daf-8483-4772-8e79-3d69d8477de4", // Linux file system
          "0657fd6d-a4ab-43c4-84e5-0933c84b4f4f", // Linux swap
          "e6d6d379-f507-44c2-a23c-238f2a3df928", // Linux LVM
          "bc13c2ff-59e6-4262-a352-b275fd6f7172", // /boot
          "933ac7e1-2eb4-4f13-b844-0e14e2aef915", // /home
          "3b8f8425-20e0-4f3b-907f-1a25a76f98e8", // /srv
          "4d21b016-b534-45c2-a9fb-5c16e091fd2d", // /var
          "7ec6f557-3bc5-4aca-b293-16ef5df639d1", // /var/tmp
          "44479540-f297-41b2-9af7-d131d5f0458a", // root, x86
          "4f68bce3-e8cd-4db1-96e7-fbcaf984b709", // root, x86-64
          "69dad710-2ce4-4e3c-b16c-21a1d49abed3", // root, ARM
          "b921b045-1df0-41c3-af44-4c6f280d3fae", // root, arm64
          "c31c45e6-3f39-412e-80fb-4809c4980599", // root, ppc64le
          "72ec70a6-cf74-40e6-bd49-4bda08e8f224", // root, riscv64
          "5eead9a9-fe09-4a1e-a1d7-520d00531306", // root, s390x
          "8484680c-9521-48c6-9c11-b0720656f69e", // /usr, x86-64
          "b0e01050-ee5f-4390-949a-9101b17104e9"); // /usr, arm64

  private SafeLayouts() {}

  /** Why nothing may be dropped from a partition or from the volumes on it; otherwise null. */
  public static @Nullable String whyUnsafe(Partition partition) {
    String type = partition.type();
    boolean isSafe =
        partition.number() == 0
            || PartitionTypes.LDM.equals(PartitionTypes.container(type))
            || (type.startsWith("0x")
                ? MBR_TYPES.contains(Integer.decode(type))
                : GPT_TYPES.contains(type));
    return isSafe ? null : "the partition's type " + type + " is not known to be safe";
  }

  /** Why nothing may be dropped from a volume; otherwise null. */
  public static @Nullable String whyUnsafe(Volume volume) {
    if (volume.sharingReason() != null) {
      return volume.sharingReason();
    }
    boolean isSafe = MAPPINGS.containsAll(volume.mappings());
    return isSafe ? null : "the volume's type " + volume.kind() + " is not known to be safe";
  }
}
