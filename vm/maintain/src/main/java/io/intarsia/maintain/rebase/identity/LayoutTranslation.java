package io.intarsia.maintain.rebase.identity;

import io.intarsia.library.guest.Fstab;
import io.intarsia.maintain.rebase.layout.DiskLayout;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.layout.GuestVolume;
import io.intarsia.maintain.rebase.text.KernelArguments;
import io.intarsia.maintain.rebase.text.SettingsMerge;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rewrites a base's settings as they would be if it had been built on the image's disk. */
record LayoutTranslation(GuestSystem base, GuestSystem image, Identifiers identifiers) {
  boolean layoutsDiffer() {
    return !base.layout().roles().equals(image.layout().roles());
  }

  boolean mayAffect(String path) {
    return identifiers.mayAffect(path)
        || (layoutsDiffer() && path.matches("/(etc|boot|efi|usr/lib)/.*"));
  }

  String translate(String path, String text) throws IOException {
    if (!layoutsDiffer()) {
      return identifiers.translate(path, text);
    }
    if (path.equals(DiskLayout.FSTAB)) {
      return fstab(text);
    }
    if (path.startsWith("/etc/initramfs-tools/") && identifiers.missingVolume(text) != null) {
      return identifiers.translate(path, text.replaceAll("(?m)^RESUME=.*", "RESUME=none"));
    }
    String translated = identifiers.translate(path, text);
    return SettingsMerge.hasKernelArguments(path) ? arguments(path, translated) : translated;
  }

  /** A volume that a setting needs and the image lacks, if {@link #translate} cannot omit it. */
  @Nullable GuestVolume missingVolume(String path, String text) {
    return path.matches("/etc/(crypttab|systemd/system/.*\\.(mount|swap))")
        ? identifiers.missingVolume(text.replaceAll("(?m)^[ \\t]*#.*", ""))
        : null;
  }

  private String arguments(String path, String text) throws IOException {
    boolean isEntry = path.contains("/loader/entries/");
    List<KernelArguments> own =
        KernelArguments.all(path, isEntry ? image.newestLoaderEntry() : image.files().read(path));
    return KernelArguments.edit(
        path,
        text,
        line ->
            line.withDisksOf(
                own.stream()
                    .filter(each -> each.name().equals(line.name()))
                    .map(KernelArguments::words)
                    .findFirst()
                    .orElse(
                        line.words().stream().filter(word -> word.startsWith("root=")).toList())));
  }

  /** Has the base's entry where both mount the same kind of volume, and otherwise the image's. */
  private String fstab(String text) throws IOException {
    Map<String, String> own = new LinkedHashMap<>();
    boolean hasSwap = base.layout().roles().containsKey("swap");
    for (String line : image.files().read(DiskLayout.FSTAB).lines().toList()) {
      String directory = directory(line);
      if (differs(directory) && image.layout().mounts().containsKey(directory)) {
        own.put(directory, line);
      } else if (!hasSwap && line.matches("\\s*(\\w+=|/dev/)\\S+\\s+\\S+\\s+swap\\b.*")) {
        own.put(line, line);
      }
    }
    StringBuilder result = new StringBuilder();
    for (String line : text.lines().toList()) {
      String replacement = own.remove(directory(line));
      if (replacement != null) {
        result.append(replacement).append('\n');
      } else if (!differs(directory(line)) && identifiers.missingVolume(line) == null) {
        result.append(identifiers.translate(DiskLayout.FSTAB, line)).append('\n');
      }
    }
    own.values().forEach(line -> result.append(line).append('\n'));
    return result.toString();
  }

  private boolean differs(String directory) {
    return !base.layout().description(directory).equals(image.layout().description(directory));
  }

  private static String directory(String line) {
    return DiskLayout.parse(line).stream().map(Fstab.Line::directory).findAny().orElse("");
  }
}
