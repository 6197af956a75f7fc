package io.intarsia.packages.windows;

import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.registry.Key;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The host name of a Windows installation. */
public final class HostName {
  private HostName() {}

  /** Reads it from the current control set of the {@code SYSTEM} hive; null if there is none. */
  public static @Nullable String of(Hive hive) throws IOException {
    Key root = hive.root();
    String set = controlSet(root);
    String name = text(root, set + "\\Services\\Tcpip\\Parameters", "Hostname");
    if (name.isEmpty()) {
      // The NetBIOS name is in upper case, and has at most 15 characters.
      name = text(root, set + "\\Control\\ComputerName\\ComputerName", "ComputerName");
    }
    return name.isEmpty() ? null : name;
  }

  /** The key that Windows shows as {@code CurrentControlSet}. */
  static String controlSet(Key root) throws IOException {
    String current = text(root, "Select", "Current");
    return "ControlSet" + "0".repeat(Math.max(0, 3 - current.length())) + current;
  }

  static String text(Key root, String path, String name) throws IOException {
    Key key = root.find(path);
    return key == null ? "" : key.values().text(name);
  }
}
