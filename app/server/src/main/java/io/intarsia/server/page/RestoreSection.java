package io.intarsia.server.page;

import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.server.alert.Invocation;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How to restore a VM's backup: the one command for the method that the user has chosen.
 *
 * @param usesServer whether the command needs a login first
 * @param vm null unless exactly one VM is known to be backed up to the image
 */
public record RestoreSection(
    List<Method> methods,
    Method chosen,
    String command,
    boolean usesServer,
    @Nullable BackupStatus vm,
    @Nullable CockpitLink cockpit) {

  public enum Method {
    COPY("As a new VM", " --copy /var/lib/libvirt/images"),
    INSTANT("Instantly", ""),
    REPLACE("In place", " --replace");

    public final String label;
    private final String options;

    Method(String label, String options) {
      this.label = label;
      this.options = options;
    }

    /** Its name in URLs. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Null if the version is not a VM's backup. */
  static @Nullable RestoreSection of(Visit visit, VersionDetails details) throws IOException {
    if (details.attachments().stream()
        .noneMatch(file -> NameBytes.decode(file.path()).equals("/backup.xml"))) {
      return null;
    }
    VersionSummary version = details.summary();
    BackupStatus vm = vmOf(visit, version.image());
    Invocation invocation = Invocation.of(visit.library(), ServerUrl.of(visit.request(), ""));
    List<Method> methods =
        invocation.isDirectOn("") ? List.of(Method.values()) : List.of(Method.COPY, Method.REPLACE);
    String key = visit.value("restore");
    Method chosen =
        methods.stream().filter(each -> each.key().equals(key)).findFirst().orElse(Method.COPY);
    // The server's URL works on any host, so it also suits a VM whose host is unknown.
    boolean isDirect = chosen == Method.INSTANT || (vm != null && invocation.isDirectOn(vm.host()));
    String restore =
        "intarsia restore " + version.image() + "@" + version.version() + chosen.options;
    String command =
        isDirect
            ? invocation.complete(restore)
            : "sudo " + Invocation.remote(invocation.server()).complete(restore);
    var cockpit = vm == null ? null : CockpitLink.of(visit.library().backups().latestRuns(), vm);
    return new RestoreSection(methods, chosen, command, !isDirect, vm, cockpit);
  }

  private static @Nullable BackupStatus vmOf(Visit visit, String image) {
    try {
      List<BackupStatus> vms =
          visit.library().backups().list().stream().filter(vm -> vm.image().equals(image)).toList();
      return vms.size() == 1 ? vms.getFirst() : null;
    } catch (IOException e) {
      return null; // the dashboard reports it, and the backup can still be restored
    }
  }
}
