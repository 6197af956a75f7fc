package io.intarsia.server.start;

import io.intarsia.catalog.AccessRight;
import io.intarsia.command.lifecycle.RestorePoints;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.server.api.CommandWork;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Shown;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/** The restore points and checks of one VM. */
final class VmPage {
  private static final int PAGE_SIZE = 100;

  private VmPage() {}

  static void show(Visit visit) throws IOException {
    List<BackupStatus> listed = visit.library().backups().list();
    BackupStatus vm = find(visit, listed);
    if (vm == null) { // it was forgotten, or its backups were pushed here
      visit.redirect(PageUrl.of("images", visit.library().image(visit.part("image")).name()));
      return;
    }
    Nights nights = Nights.of(visit.library(), List.of(vm), Instant.now());
    Map<Integer, VersionSummary> versions = new HashMap<>();
    try {
      visit.library().versions(vm.image()).forEach(each -> versions.put(each.version(), each));
    } catch (NoSuchVersionException e) {
      // All attempts have failed, or all backups were removed.
    }
    List<VersionSummary> points = new RestorePoints(visit.library(), listed).of(vm.uuid());
    var values = new HashMap<String, Object>(Map.of("vm", vm, "nights", nights));
    values.put(
        "rows", Paginated.of(visit, BackupRow.of(nights.runs(vm), versions, points), PAGE_SIZE));
    var nightly = visit.library().backups().latestRuns();
    values.put("nightly", nightly);
    var onItsHost = nightly.stream().filter(run -> run.isOnHostOf(vm)).toList();
    var partial =
        RunProgress.partialRuns(visit).stream()
            .filter(run -> run.stepOf(vm.uuid()) != null)
            .toList();
    values.put("running", RunProgress.watch(visit, onItsHost, partial));
    values.put("mayProtect", !versions.isEmpty() && mayProtect(visit, vm.image()));
    values.put("boot", visit.library().backups().bootOutput(vm));
    visit.show(Shown.name(vm.vm()), "backup-vm.jte", values);
  }

  private static boolean mayProtect(Visit visit, String name) throws IOException {
    ImageSummary image = visit.library().image(name);
    return new ImagePermissions(visit.user())
        .has(AccessRight.ADMIN, image.name(), image.owner(), image.details());
  }

  static void screenshot(Visit visit) throws IOException {
    BackupStatus vm = find(visit, visit.library().backups().list());
    var boot = vm == null ? null : visit.library().backups().bootOutput(vm);
    if (boot == null) {
      throw RequestGate.nothingAt(visit.request());
    }
    var headers = visit.response().getHeaders().put("Content-Type", "image/png");
    headers.put("X-Content-Type-Options", "nosniff").put("Cache-Control", "no-store");
    Content.Sink.write(visit.response(), true, ByteBuffer.wrap(boot.screenshot()));
  }

  /** Verifies a version in a job. */
  static void verify(Visit visit) throws IOException {
    visit.library().image(visit.part("image")); // checks access without reading damaged metadata
    String name = visit.version().toString();
    var work = CommandWork.of(List.of("verify", "--", name));
    var job = visit.jobs().start(visit.user(), "verify", name, null, work);
    visit.redirect(PageUrl.of("jobs", job.id()));
  }

  /** The UUID is optional. It distinguishes VMs that share an image, and finds a renamed one. */
  private static @Nullable BackupStatus find(Visit visit, List<BackupStatus> listed)
      throws IOException {
    String uuid = visit.value("uuid");
    String image = visit.part("image");
    return listed.stream()
        .filter(
            vm -> vm.image().equals(image) ? vm.uuid().startsWith(uuid) : vm.uuid().equals(uuid))
        .max(
            Comparator.comparing((BackupStatus vm) -> vm.image().equals(image))
                .thenComparing(BackupStatus::tried))
        .orElse(null);
  }
}
