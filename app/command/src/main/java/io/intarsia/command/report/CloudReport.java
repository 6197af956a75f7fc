package io.intarsia.command.report;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.cloud.CloudVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells what an OpenStack cloud sees of a version. */
public final class CloudReport {
  private CloudReport() {}

  /** The note for a new version or default; empty if the image is not in a cloud. */
  public static Optional<String> afterChange(LibraryServices library, String image, int number) {
    List<CloudVersion> all;
    try {
      all = library.inspection().cloudVersions(image);
    } catch (IOException e) {
      DebugLog.ignored("cannot tell what OpenStack sees", e);
      return Optional.empty(); // the change has been made, so the command must not fail
    }
    CloudVersion own = CloudVersion.find(all, number);
    String others =
        all.stream()
            .filter(each -> !each.hidden() && each.version() != number)
            .map(each -> offer(image, each))
            .collect(Collectors.joining(" and "));
    String rest = others.isEmpty() ? "" : ", and still offers " + others;
    if (own == null) {
      return all.isEmpty()
          ? Optional.empty()
          : Optional.of("OpenStack does not see " + image + "@" + number + rest);
    }
    String advice =
        own.hidden() ? "; to list it, run 'openstack image set --unhidden " + own.id() + "'" : "";
    return Optional.of("OpenStack offers " + offer(image, own) + rest + advice);
  }

  private static String offer(String image, CloudVersion version) {
    return image + "@" + version.version() + " as " + MessageLine.of(version.text());
  }

  /// @param id the image's ID in OpenStack
  /// @param name its name there; empty if it has none
  /// @param status as in OpenStack, or `damaged` if its record cannot be read
  /// @param hidden the value of `os_hidden`
  /// @param used whether it was uploaded or downloaded, so that retention spares the version
  record OpenstackImageJson(
      String id,
      String name,
      String status,
      String visibility,
      boolean hidden,
      String diskFormat,
      boolean used) {
    static OpenstackImageJson of(CloudVersion cloud) {
      return new OpenstackImageJson(
          cloud.id(),
          cloud.name(),
          cloud.status(),
          cloud.visibility(),
          cloud.hidden(),
          cloud.diskFormat(),
          cloud.used());
    }
  }
}
