package io.intarsia.maintain.rebase.files;

import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.accounts.Accounts;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Gives the directory entries of a base the image's account numbers and identifiers.
 *
 * @param names translates file names and link targets
 */
public record EntryTranslation(Accounts accounts, UnaryOperator<String> names) {
  static final EntryTranslation NONE =
      new EntryTranslation(new Accounts(Map.of(), Map.of()), name -> name);

  /** The owners of a container's files are the container's accounts. */
  private static final Pattern CONTAINERS =
      Pattern.compile("(?s)/var/lib/(docker|containerd|containers|lxc|machines|rancher)/.*");

  DirectoryEntry apply(String directory, DirectoryEntry entry) {
    DirectoryEntry owned =
        CONTAINERS.matcher(directory).matches() ? entry : accounts.renumber(entry);
    byte[] target = entry.target();
    return target == null
        ? owned
        : owned.withData(
            entry.size(),
            entry.content(),
            SystemFiles.bytes(names.apply(SystemFiles.text(target))));
  }
}
