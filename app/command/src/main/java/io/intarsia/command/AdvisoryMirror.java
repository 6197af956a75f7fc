package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.download.WebAddress;
import java.io.IOException;
import java.util.Map;

/** The setting that says where advisories are downloaded from. */
public final class AdvisoryMirror {
  private static final String OSV = "https://osv-vulnerabilities.storage.googleapis.com";

  private AdvisoryMirror() {}

  /** The directory that holds {@code ECOSYSTEM/all.zip}. */
  public static WebAddress of(Map<String, String> environment) throws IOException {
    ConfigFile.Setting setting =
        ConfigFile.lookUp(environment, "INTARSIA_ADVISORY_MIRROR", "advisory-mirror");
    if (setting == null) {
      return WebAddress.parse(OSV);
    }
    try {
      return WebAddress.parse(setting.value());
    } catch (LibraryException e) {
      throw new LibraryException(setting.where() + ": " + e.getMessage(), e);
    }
  }
}
