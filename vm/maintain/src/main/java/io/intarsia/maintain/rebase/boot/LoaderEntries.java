package io.intarsia.maintain.rebase.boot;

import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.files.BootFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.text.KernelArguments;
import io.intarsia.maintain.rebase.text.SequenceMerge;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ReplacedFile;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Merges the kernel arguments in boot loader entries. A merge of files cannot: a new kernel's entry
 * is a new file, which has either the image's arguments or the base's.
 */
final class LoaderEntries {
  private static final int MAX_BYTES = 1 << 16;

  private LoaderEntries() {}

  /** Whether the two sides' changes to the arguments of an entry are compatible. */
  static boolean canMerge(ThreeTrees trees, String path) throws IOException {
    List<String> merged =
        SequenceMerge.OPTIONS.merge(
            arguments(trees.commonFiles().read(path)),
            arguments(trees.ourFiles().read(path)),
            arguments(trees.theirFiles().read(path)));
    return merged != null;
  }

  /** The entries in {@code copied} come from the base. */
  static void mergeArguments(
      ThreeTrees trees, OpenSystem mounted, Set<String> copied, BiConsumer<String, String> skipped)
      throws IOException {
    List<String> common = arguments(trees.commonSystem().newestLoaderEntry());
    List<String> ours = arguments(trees.ourSystem().newestLoaderEntry());
    List<String> theirs = arguments(trees.theirSystem().newestLoaderEntry());
    if (common.isEmpty() || ours.isEmpty() || theirs.isEmpty()) {
      return;
    }
    for (String path : BootSnapshot.of(mounted.files()).ofKind(BootFile.LOADER_ENTRY)) {
      String text = mounted.files().read(path, MAX_BYTES);
      boolean isMerged = copied.contains(path) && trees.ourFiles().find(path) != null;
      if (text == null || isMerged) {
        continue;
      }
      String merged =
          KernelArguments.edit(
              path,
              text,
              line -> {
                List<String> own = copied.contains(path) ? ours : line.words();
                List<String> words =
                    SequenceMerge.OPTIONS.merge(
                        common, own, copied.contains(path) ? line.words() : theirs);
                if (words == null) {
                  skipped.accept(
                      RawText.decode(path),
                      RawText.decode(path)
                          + " has the image's kernel arguments, which conflict with the base's: "
                          + String.join(" ", theirs));
                }
                return words == null ? own : words;
              });
      if (!merged.equals(text) && KernelArguments.all(path, text).size() == 1) {
        ReplacedFile.write(mounted.files(), path, out -> out.write(SystemFiles.bytes(merged)));
      }
    }
  }

  private static List<String> arguments(String entry) {
    return KernelArguments.all("", entry).stream().flatMap(line -> line.words().stream()).toList();
  }
}
