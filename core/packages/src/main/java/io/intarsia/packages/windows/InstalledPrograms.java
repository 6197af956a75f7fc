package io.intarsia.packages.windows;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.registry.Key;
import io.intarsia.packages.registry.Values;
import java.io.IOException;

/** The programs that have registered an uninstaller under a display name. */
public final class InstalledPrograms {
  private static final String UNINSTALL = "Microsoft\\Windows\\CurrentVersion\\Uninstall";

  private InstalledPrograms() {}

  /** Reads the programs of all users from the {@code SOFTWARE} hive. */
  public static void ofMachine(Hive hive, PackageSink packages) throws IOException {
    read(hive.root(), packages);
  }

  /** Reads a user's own programs from {@code NTUSER.DAT}. */
  public static void ofUser(Hive hive, PackageSink packages) throws IOException {
    Key software = hive.root().find("Software");
    if (software != null) {
      read(software, packages);
    }
  }

  private static void read(Key software, PackageSink packages) throws IOException {
    try {
      read(software, UNINSTALL, "", packages);
    } finally {
      // 64-bit Windows redirects 32-bit installers to this key.
      read(software, "WOW6432Node\\" + UNINSTALL, "i386", packages);
    }
  }

  private static void read(Key software, String path, String architecture, PackageSink packages)
      throws IOException {
    Key uninstall = software.find(path);
    if (uninstall == null) {
      return;
    }
    uninstall.visitSubkeys(program -> {
      Values values = program.values();
      String name = values.text("DisplayName");
      if (!name.isEmpty()) {
        String version = values.text("DisplayVersion");
        packages.add(
            new InstalledPackage(
                "windows",
                name,
                version,
                architecture,
                null,
                null,
                null,
                null,
                "",
                null,
                null,
                null));
      }
    });
  }
}
