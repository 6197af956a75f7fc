package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.download.WebAddress;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The setting that says where advisories are downloaded from. */
public final class AdvisoryMirror {
  private static final String OSV = "https://osv-vulnerabilities.storage.googleapis.com";

  private AdvisoryMirror() {}

  public static boolean isSet(Map<String, String> environment) throws IOException {
    return setting(environment) != null;
  }

  private static ConfigFile.@Nullable Setting setting(Map<String, String> environment)
      throws IOException {
    return ConfigFile.lookUp(environment, "INTARSIA_ADVISORY_MIRROR", "advisory-mirror");
  }

  /** The directory that holds {@code ECOSYSTEM/all.zip}. Plain http is refused as for images. */
  public static WebAddress of(Map<String, String> environment) throws IOException {
    ConfigFile.Setting setting = setting(environment);
    if (setting == null) {
      return WebAddress.parse(OSV);
    }
    try {
      WebAddress address = WebAddress.parse(setting.value());
      String objection = new Source(setting.value(), null, null, null).objection(environment);
      if (objection != null) {
        throw new LibraryException(
            objection
                + "; use https, or set INTARSIA_INSECURE=1 on a trusted network"
                + " (see \"Downloads over http\" in docs/guides/upgrading.md)");
      }
      return address;
    } catch (LibraryException e) {
      throw new LibraryException(setting.where() + ": " + e.getMessage(), e);
    }
  }
}
