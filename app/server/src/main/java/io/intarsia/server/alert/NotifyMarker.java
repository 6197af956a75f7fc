package io.intarsia.server.alert;

import io.intarsia.command.notify.Alert;
import io.intarsia.library.service.ServiceFiles;
import java.io.IOException;
import java.util.List;

/**
 * Records that notifications are set up. A plain mirror has this marker, but not the settings,
 * which hold credentials.
 */
public record NotifyMarker(ServiceFiles files) {
  /** The service file with the settings. */
  public static final String SETTINGS = "notify";

  private static final String MARKER = "notify-enabled";

  public void set(boolean isOn) throws IOException {
    if (isOn != exists(MARKER)) {
      files.changeOrBeginAnew(MARKER, _ -> isOn ? "true" : null);
    }
  }

  /** An alert if the store has lost its settings, as it does when restored from a plain mirror. */
  public List<Alert> alerts() throws IOException {
    if (!exists(MARKER) || exists(SETTINGS)) {
      return List.of();
    }
    return List.of(
        new Alert(
            Alert.Kind.NOTIFY,
            "lost",
            "The store",
            "sends no notifications any more, because an unencrypted mirror does not hold their"
                + " settings. Set them up again, or accept this with 'intarsia notify --mail off'.",
            List.of("store"),
            "intarsia notify"));
  }

  private boolean exists(String name) throws IOException {
    return files.stamp(name) != 0;
  }
}
