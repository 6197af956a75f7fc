package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.archive.ArchiveMember;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Vagrant box. Its small members are attachments, named with {@code %} in place of {@code /}.
 *
 * @param disks the member names of the qcow2 disks; empty unless the provider is libvirt or qemu
 */
public record VagrantBox(String provider, List<String> disks, List<Attachment> files) {
  /** Fits a tar header and stays inside the box. A {@code domain.xml} marks a VM backup. */
  private static final Pattern NAME =
      Pattern.compile("(?![/%]|.*\\.\\.|domain\\.xml$)[\\w .+/%-]{1,100}");

  private static final Pattern VIRTUAL_GIB =
      Pattern.compile("(\"virtual_size\"[\\s:\"]+)(\\d{1,9})");
  private static final String METADATA = "metadata.json";

  /** Null unless the archive is a box. One with qcow2 disks may have no other large members. */
  static @Nullable VagrantBox read(List<ArchiveMember> members) throws IOException {
    if (members.size() > 64 || members.stream().noneMatch(each -> each.name().endsWith(".json"))) {
      return null;
    }
    List<Attachment> files = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (ArchiveMember member : members) {
      String name = member.name().replaceFirst("^\\./", "");
      others.add(name);
      if (isAttachment(member)) {
        try (ByteSource source = member.open()) {
          files.add(new Attachment(name.replace('/', '%'), source.read(0, (int) member.size())));
        }
      }
    }
    VagrantBox box = of(files);
    if (box == null || box.isKeptWhole()) {
      return box;
    }
    List<String> disks = box.disks();
    files.removeIf(file -> disks.contains(file.name().replace('%', '/')));
    files.forEach(file -> others.remove(file.name().replace('%', '/')));
    return disks.stream().allMatch(others::remove) && others.isEmpty() ? of(files) : null;
  }

  static boolean isAttachment(ArchiveMember member) {
    return member.size() <= Attachment.MAX_BYTES && !member.name().endsWith(".vmdk");
  }

  /** Null unless these are the files of a box. */
  public static @Nullable VagrantBox of(List<Attachment> files) {
    List<String> providers = strings(files, "provider");
    List<String> disks = List.of();
    if (providers.contains("libvirt") || providers.contains("qemu")) {
      disks = strings(files, "path").isEmpty() ? List.of("box.img") : strings(files, "path");
    }
    return providers.size() == 1
            && disks.stream().allMatch(NAME.asMatchPredicate())
            && files.stream().map(Attachment::name).allMatch(NAME.asMatchPredicate())
        ? new VagrantBox(providers.getFirst(), disks, files)
        : null;
  }

  /** Whether the archive itself must be kept, because only qcow2 disks can be generated. */
  public boolean isKeptWhole() {
    return disks.isEmpty();
  }

  public @Nullable String architecture() {
    return strings(files, "architecture").stream().findFirst().orElse(null);
  }

  /** The files, with {@code virtual_size} raised if a disk of this size needs it. */
  public List<Attachment> filesFor(long diskBytes) {
    long gib = Math.ceilDiv(diskBytes, 1L << 30);
    return files.stream()
        .map(file -> file.name().equals(METADATA) ? grow(file, gib) : file)
        .toList();
  }

  private static Attachment grow(Attachment metadata, long gib) {
    String text =
        VIRTUAL_GIB
            .matcher(new String(metadata.bytes(), StandardCharsets.UTF_8))
            .replaceAll(old -> "$1" + Math.max(gib, Long.parseLong(old.group(2))));
    return new Attachment(METADATA, text.getBytes(StandardCharsets.UTF_8));
  }

  /** The values of a key at any depth of {@code metadata.json}. */
  private static List<String> strings(List<Attachment> files, String key) {
    Pattern pair = Pattern.compile('"' + key + "\"\\s*:\\s*\"([^\"]*)\"");
    return files.stream()
        .filter(file -> file.name().equals(METADATA))
        .flatMap(file -> pair.matcher(new String(file.bytes(), StandardCharsets.UTF_8)).results())
        .map(found -> found.group(1))
        .toList();
  }
}
