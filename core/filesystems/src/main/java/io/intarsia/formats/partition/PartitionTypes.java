package io.intarsia.formats.partition;

import static java.util.Map.entry;

import io.intarsia.formats.filesystem.signature.Containers;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a {@link Partition#type} says about the partition's contents. */
public final class PartitionTypes {
  /** The signature of the partitions of a Windows dynamic disk. */
  public static final String LDM = "ldm_member";

  private static final Map<String, String> CONTAINERS =
      Map.ofEntries(
          entry("0x42", LDM),
          entry("5808c8aa-7e8f-42e0-85d2-e1e90434cfb3", LDM),
          entry("af9b60a0-1431-4f62-bc68-3311714a69ad", LDM),
          entry("0xe7", Containers.STORAGE_SPACES),
          entry("e75caf8f-f680-4cee-afa3-b001e56efc2d", Containers.STORAGE_SPACES),
          entry("0x86", "nt_volume_set_member"),
          entry("0x87", "nt_volume_set_member"),
          entry("52414944-0000-11aa-aa11-00306543ecac", "apple_raid_member"),
          entry("52414944-5f4f-11aa-aa11-00306543ecac", "apple_raid_member"),
          entry("53746f72-6167-11aa-aa11-00306543ecac", "core_storage_member"),
          entry("516e7cb8-6ecf-11d6-8ff8-00022d09712b", "vinum_member"),
          entry("2db519c4-b10f-11dc-b99b-0019d1879648", "ccd_member"),
          entry("49f48daa-b10e-11dc-b99b-0019d1879648", "raidframe_member"),
          entry("381cfccc-7288-11e0-92ee-000c2911d0b2", "vsan_member"),
          entry("37affc90-ef7d-4e96-91c3-2d7ae055b174", "gpfs_member"));

  private static final Set<String> WITHOUT_FILES =
      Set.of(
          "0x41", // PReP boot
          "0x82", // Linux swap
          "0x84", // hibernation
          "0xfc", // VMware core dump
          "21686148-6449-6e6f-744e-656564454649", // BIOS boot
          "9e1a2d38-c612-4316-aa26-8b49521e5a8b", // PReP boot
          "e3c9e316-0b5c-4db8-817d-f92df00215ae", // Microsoft reserved
          "d3bfe2de-3daf-11df-ba40-e3a556d89593", // Intel Fast Flash
          "0657fd6d-a4ab-43c4-84e5-0933c84b4f4f", // Linux swap
          "8da63339-0007-60c0-c436-083ac8230908", // Linux reserved
          "83bd6b9d-7f41-11dc-be0b-001560b84f0f", // FreeBSD boot
          "516e7cb5-6ecf-11d6-8ff8-00022d09712b", // FreeBSD swap
          "49f48d32-b10e-11dc-b99b-0019d1879648", // NetBSD swap
          "9d58fdbd-1ca5-11dc-8817-01301bb8a9f5", // DragonFly swap
          "6a82cb45-1dd2-11b2-99a6-080020736631", // Solaris boot
          "6a87c46f-1dd2-11b2-99a6-080020736631", // Solaris swap
          "6a945a3b-1dd2-11b2-99a6-080020736631", // Solaris reserved, which ZFS adds to a disk
          "fe3a2a5d-4f32-41a7-b725-accc3285a309", // ChromeOS kernel
          "2e0a753d-9e48-43b0-8337-b15192cb1b5e", // ChromeOS reserved
          "cab6e88e-abf3-4102-a07a-d4bb9be3c1d3", // ChromeOS firmware
          "9d275380-40ad-11db-bf97-000c2911d1b8", // VMware core dump
          "5b193300-fc78-40cd-8002-e86c45580b47", // RISC-V first-stage boot loader
          "2e54b353-1271-4842-806f-e436d6af6985", // RISC-V second-stage boot loader
          "3de21764-95bd-54bd-a5c3-4abe786f38a8"); // U-Boot environment

  private PartitionTypes() {}

  /**
   * The signature of the container that owns partitions of this type, whatever they hold; or null.
   */
  public static @Nullable String container(String type) {
    return CONTAINERS.get(type);
  }

  /** Whether the type is meant for a boot loader, swap space or the like, instead of files. */
  public static boolean holdsNoFiles(String type) {
    return WITHOUT_FILES.contains(type);
  }
}
