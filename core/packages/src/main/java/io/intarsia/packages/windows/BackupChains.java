package io.intarsia.packages.windows;

import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.registry.Key;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Finds the servers whose own backups a freeze by QEMU's guest agent would disturb. */
public final class BackupChains {
  /** The service whose {@code VssOption} chooses the type of backup that a freeze reports. */
  public static final String PROVIDER = "QEMU Guest Agent VSS Provider";

  private static final String VSS_BT_COPY = "5";

  private BackupChains() {}

  /** Their names, from the {@code SYSTEM} hive; none if a freeze counts as a copy backup. */
  public static Set<String> brokenByFreeze(Hive hive) throws IOException {
    Key root = hive.root();
    Key services = root.find(HostName.controlSet(root) + "\\Services");
    Set<String> servers = new TreeSet<>();
    if (services != null && !HostName.text(services, PROVIDER, "VssOption").equals(VSS_BT_COPY)) {
      services.visitSubkeys(service -> {
        String name = service.name().toUpperCase(Locale.ROOT);
        // MSSQL$MICROSOFT##WID is Windows's internal database.
        if (name.matches("MSSQLSERVER|MSSQL\\$(?!MICROSOFT##).+")) {
          servers.add("SQL Server");
        } else if (name.matches("MSEXCHANGE(IS|REPL)")) {
          servers.add("Exchange");
        }
      });
    }
    return servers;
  }
}
