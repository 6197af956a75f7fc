package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.formats.image.archive.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Vagrant box with qcow2 disks, which have the member names {@code disks}. The other members are
 * attachments, named with {@code %} in place of {@code /}.
 */
public record VagrantBox(String provider, List<String> disks, List<Attachment> files) {
  /** Fits a tar header and stays inside the box. A {@code domain.xml} marks a VM backup. */
  private static final Pattern NAME =
      Pattern.compile("(?![/%]|.*\\.\\.|domain\\.xml$)[\\w.+/%-]{1,100}");

  /** Null unless the archive is such a box, and each member is a disk or fits an attachment. */
  static @Nullable VagrantBox read(List<Member> members) throws IOException {
    if (members.size() > 64 || members.stream().noneMatch(each -> each.name().endsWith(".json"))) {
      return null;
    }
    List<Attachment> files = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Member member : members) {
      String name = member.name().replaceFirst("^\\./", "");
      others.add(name);
      if (member.size() <= Attachment.MAX_BYTES) {
        try (ByteSource source = member.open()) {
          files.add(new Attachment(name.replace('/', '%'), source.read(0, (int) member.size())));
        }
      }
    }
    List<String> disks = disks(files);
    files.removeIf(file -> disks.contains(file.name().replace('%', '/')));
    files.forEach(file -> others.remove(file.name().replace('%', '/')));
    return disks.stream().allMatch(others::remove) && others.isEmpty() ? of(files) : null;
  }

  private static List<String> disks(List<Attachment> files) {
    List<String> paths = strings(files, "path");
    return paths.isEmpty() ? List.of("box.img") : paths;
  }

  /** Null unless these are the files of such a box. */
  public static @Nullable VagrantBox of(List<Attachment> files) {
    List<String> provider = strings(files, "provider");
    return (provider.equals(List.of("libvirt")) || provider.equals(List.of("qemu")))
            && disks(files).stream().allMatch(NAME.asMatchPredicate())
            && files.stream().map(Attachment::name).allMatch(NAME.asMatchPredicate())
        ? new VagrantBox(provider.getFirst(), disks(files), files)
        : null;
  }

  /** The values of a key at any depth of {@code metadata.json}. */
  private static List<String> strings(List<Attachment> files, String key) {
    Pattern pair = Pattern.compile('"' + key + "\"\\s*:\\s*\"([^\"]*)\"");
    return files.stream()
        .filter(file -> file.name().equals("metadata.json"))
        .flatMap(file -> pair.matcher(new String(file.bytes(), StandardCharsets.UTF_8)).results())
        .map(found -> found.group(1))
        .toList();
  }
}
