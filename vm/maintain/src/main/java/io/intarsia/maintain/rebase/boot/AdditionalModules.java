package io.intarsia.maintain.rebase.boot;

import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The modules that were added to a system's kernels, as by DKMS. It skips a new kernel that has no
 * headers, and the guest then boots without the drivers.
 */
public final class AdditionalModules {
  private static final Pattern MODULE = Pattern.compile("(?s).*\\.ko(\\.(gz|xz|zst))?");
  private static final int MAX_DIRECTORIES = 10_000;
  private static final int MAX_LIST_BYTES = 4 << 20;

  private final ImageFiles files;
  private final Map<String, Kernel> before = new HashMap<>();

  /**
   * @param additional the path of each module outside the kernel's own tree, by name
   * @param own the names of the others, which are read only if there are additional ones
   */
  private record Kernel(String release, SortedMap<String, String> additional, Set<String> own) {}

  /** Must be created before the packages are installed. */
  public AdditionalModules(ImageFiles files) throws IOException {
    this.files = files;
    for (String release : installed()) {
      SortedMap<String, String> additional = additional(release);
      before.put(
          release, new Kernel(release, additional, additional.isEmpty() ? Set.of() : own(release)));
    }
  }

  /**
   * Throws {@link BadChangeException} if a new kernel lacks one of its predecessor's.
   *
   * @param trees those of a rebase, in which the base may drop its modules; null for an update
   */
  public void requireInNewKernels(@Nullable ThreeTrees trees) throws IOException {
    Set<String> installed = installed();
    for (String release : installed) {
      Kernel old = before.containsKey(release) ? null : predecessor(release);
      if (old == null || old.additional.isEmpty()) {
        continue;
      }
      SortedMap<String, String> missing = new TreeMap<>(old.additional);
      missing.keySet().removeAll(additional(release).keySet());
      // A driver may have joined the kernel. One that replaced the kernel's own is still needed.
      own(release).stream().filter(name -> !old.own.contains(name)).forEach(missing::remove);
      if (installed.contains(old.release)) {
        missing.keySet().retainAll(additional(old.release).keySet());
      }
      List<String> lost = new ArrayList<>();
      for (Map.Entry<String, String> module : missing.entrySet()) {
        String path = module.getValue();
        if (trees == null
            || trees.commonFiles().find(path) == null
            || trees.theirFiles().find(path.replace(old.release, release)) != null) {
          lost.add(RawText.decode(module.getKey()));
        }
      }
      if (!lost.isEmpty()) {
        throw new BadChangeException(
            "the new kernel %s lacks modules that %s has: %s. The image was not changed; with 'intarsia edit --chroot', install the metapackage of the kernel headers for DKMS, or update or remove the driver%s"
                .formatted(
                    release,
                    old.release,
                    String.join(", ", lost),
                    trees == null ? "" : ". If the base lacks the headers, rebase with --online"));
      }
    }
  }

  /** The newest earlier kernel, preferably of the same flavor, such as {@code -cloud-amd64}. */
  private @Nullable Kernel predecessor(String release) {
    return before.values().stream()
        .max(
            Comparator.comparing((Kernel each) -> flavor(each.release).equals(flavor(release)))
                .thenComparing(Kernel::release, VersionOrder.DPKG))
        .orElse(null);
  }

  private static String flavor(String release) {
    return release.replaceFirst("^[^-]*(-\\d[^-]*)?", "");
  }

  private Set<String> installed() throws IOException {
    return Kernels.of(files).installed(files);
  }

  private String directory(String release) throws IOException {
    String path = "/usr/lib/modules/" + release;
    return files.isDirectory(path) ? path : "/lib/modules/" + release;
  }

  private SortedMap<String, String> additional(String release) throws IOException {
    SortedMap<String, String> modules = new TreeMap<>();
    List<String> directories = new ArrayList<>(List.of(directory(release)));
    for (int i = 0; i < Math.min(directories.size(), MAX_DIRECTORIES); i++) {
      for (ImageFiles.Entry entry : files.list(directories.get(i))) {
        String path = directories.get(i) + "/" + entry.name();
        if (MODULE.matcher(path).matches() && files.targetType(path) == FileStatus.FILE) {
          modules.put(name(path), path);
        } else if (entry.type() == FileStatus.DIRECTORY
            && !(i == 0 && entry.name().matches("kernel|build|source"))) {
          directories.add(path);
        }
      }
    }
    return modules;
  }

  private Set<String> own(String release) throws IOException {
    Set<String> names = new HashSet<>();
    for (String list : List.of("/modules.order", "/modules.builtin")) {
      Objects.requireNonNullElse(files.read(directory(release) + list, MAX_LIST_BYTES), "")
          .lines()
          .forEach(path -> names.add(name(path)));
    }
    return names;
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\.ko.*", "").replace('-', '_');
  }
}
