package io.intarsia.formats.image.ova;

import io.intarsia.formats.image.Attachment;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Vagrant box with qcow2 disks, which have the member names {@code disks}. The other members are
 * attachments, named with {@code %} in place of {@code /}.
 */
public record VagrantBox(
    String provider, List<String> architecture, List<String> disks, List<Attachment> files) {
  /** Fits a tar header and stays inside the box. A {@code domain.xml} marks a VM backup. */
  private static final Pattern NAME =
      Pattern.compile("(?![/%]|.*\\.\\.|domain\\.xml$)[\\w.+/%-]{1,100}");

  /** Null unless these are the files of such a box. */
  public static @Nullable VagrantBox of(List<Attachment> files) {
    List<String> provider = strings(files, "provider");
    List<String> paths = strings(files, "path");
    return (provider.equals(List.of("libvirt")) || provider.equals(List.of("qemu")))
            && paths.stream().allMatch(NAME.asMatchPredicate())
            && files.stream().map(Attachment::name).allMatch(NAME.asMatchPredicate())
        ? new VagrantBox(
            provider.getFirst(),
            strings(files, "architecture"),
            paths.isEmpty() ? List.of("box.img") : paths,
            files)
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
