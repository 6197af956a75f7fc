package io.intarsia.maintain.rebase.rpm;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.ShippedFiles;
import io.intarsia.packages.rpm.RpmFile;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files as the headers of the installed packages describe them. */
public final class RpmShippedFiles implements ShippedFiles {
  private static final int PERMISSIONS = 07777;

  private final RpmSystem system;
  private final Map<Long, String> users;
  private final Map<Long, String> groups;
  private final Map<String, Listed> listed = new HashMap<>();
  private final Map<String, List<String>> paths = new HashMap<>();

  private record Listed(RpmPackage owner, RpmFile file) {}

  public RpmShippedFiles(RpmSystem system) throws IOException {
    this.system = system;
    this.users = Accounts.names(system.files().read(Accounts.USERS));
    this.groups = Accounts.names(system.files().read(Accounts.GROUPS));
    for (RpmPackage pkg : system.packages().values()) {
      for (RpmFile file : pkg.files()) {
        if (!file.isGhost() && !file.wasExcluded()) {
          String path = system.locate(file);
          listed.put(path, new Listed(pkg, file));
          paths.computeIfAbsent(pkg.name(), _ -> new ArrayList<>()).add(path);
        }
      }
    }
  }

  @Override
  public @Nullable String owner(String path) {
    Listed found = listed.get(path);
    return found == null ? null : found.owner.nevra();
  }

  @Override
  public Collection<String> pathsOf(Set<String> packages) {
    return packages.stream().flatMap(name -> paths.getOrDefault(name, List.of()).stream()).toList();
  }

  @Override
  public boolean isEdited(String path) throws IOException {
    Listed found = listed.get(path);
    return found != null
        && (found.file.isVerified() || found.file.isConfiguration() || !found.file.isRegular())
        && !system.isPristine(found.file);
  }

  @Override
  public boolean isConfiguration(String path) {
    Listed found = listed.get(path);
    return found != null && found.file.isConfiguration();
  }

  @Override
  public @Nullable String original(String path) {
    return null;
  }

  @Override
  public boolean hasShippedText(String path, String text) throws IOException {
    Listed found = listed.get(path);
    return found != null
        && HexFormat.of()
            .formatHex(MessageDigests.of(found.file.algorithm()).digest(SystemFiles.bytes(text)))
            .equals(found.file.digest());
  }

  @Override
  public @Nullable Boolean hasShippedPermissions(String path) throws IOException {
    Listed found = listed.get(path);
    DirectoryEntry entry = system.files().stored(path);
    if (found == null || entry == null) {
      return null;
    }
    RpmFile file = found.file;
    return (file.mode() & PERMISSIONS) == entry.mode()
        && file.user().equals(users.getOrDefault(entry.uid(), file.user()))
        && file.group().equals(groups.getOrDefault(entry.gid(), file.group()));
  }
}
