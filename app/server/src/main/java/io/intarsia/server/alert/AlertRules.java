package io.intarsia.server.alert;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Image;
import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Alert.Kind;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.AlertingWarning;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.live.LiveDurability;
import io.intarsia.live.LiveState;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.Scheduler;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides what needs attention, and supplies the text, page and suggested command. */
public final class AlertRules {
  /** A node that has been stopped for less time may be restarting. */
  private static final Duration RESTART_TIME = Duration.ofSeconds(30);

  /** Longer than a failover of the database should take. */
  private static final Duration LONG_FLUSH = Duration.ofSeconds(10);

  /** Four times the size at which a commit begins. */
  private static final long LARGE_JOURNAL_BYTES = 1L << 30;

  private AlertRules() {}

  static Alert unreadable(String part, IOException reason) {
    return new Alert(
        Kind.UNREADABLE,
        part,
        part,
        "cannot be read: " + Failure.of(reason).message(),
        List.of(),
        "intarsia verify --quick");
  }

  static List<Alert> damage(Overview overview) {
    List<Alert> alerts = new ArrayList<>();
    for (ImageReference version : overview.damaged()) {
      alerts.add(
          new Alert(
              Kind.DAMAGE,
              id(overview, version.name()) + "@" + version.version(),
              version.toString(),
              "is damaged.",
              List.of("images", version.name(), String.valueOf(version.version())),
              "intarsia repair"));
    }
    StoreUse use = overview.use();
    if (alerts.isEmpty() && use != null && use.damagedPacks() > 0) {
      alerts.add(
          new Alert(
              Kind.DAMAGE,
              "packs",
              "The store",
              "has damage in "
                  + use.damagedPacks()
                  + " of its packs. No version is affected, but a live image may be.",
              List.of("store"),
              "intarsia repair"));
    }
    return alerts;
  }

  private static String name(BackupCheck.Kind kind) {
    return switch (kind) {
      case VERIFIED -> "verification";
      case BOOTED -> "boot test";
      case OFFSITE -> "off-site copy";
      case OFFSITE_VERIFIED -> "off-site verification";
    };
  }

  /** The cause lasts until the VM has a new good backup, whether attempts fail or never run. */
  static List<Alert> backups(
      List<BackupStatus> vms, List<NightlyRun> latest, DueTimes.History history, Instant now) {
    DueTimes due = new DueTimes(latest, history);
    List<Alert> alerts = new ArrayList<>();
    for (BackupStatus vm : vms) {
      BackupStatus.State state = due.state(vm, now);
      if (state != BackupStatus.State.GOOD) {
        BackupStatus.GoodBackup good = vm.lastGood();
        BackupStatus.BackupError error = vm.lastError();
        String last =
            good == null
                ? "has no good backup."
                : "was last backed up on " + Times.withZone(good.time()) + ".";
        String reason =
            vm.failed() && error != null ? " The last attempt failed: " + error.text() : "";
        for (BackupCheck check : vm.checks()) {
          if (check.outcome() == BackupCheck.Outcome.FAILED) {
            last += " Its last %s failed.".formatted(name(check.kind()));
          }
        }
        for (Gap gap : vm.gaps()) {
          last += " " + gap.text() + ".";
        }
        boolean boot = state == BackupStatus.State.UNBOOTABLE;
        boolean damaged = state == BackupStatus.State.DAMAGED;
        // Each night's backup has the same gaps, which need only one alert.
        String cause =
            state == BackupStatus.State.INCOMPLETE
                ? "lacks " + vm.gaps().stream().map(Gap::name).toList()
                : Long.toString(good == null ? 0 : good.time().getEpochSecond());
        alerts.add(
            new Alert(
                Kind.BACKUP,
                vm.uuid() + " " + (boot ? "boot" : damaged ? "damaged" : cause),
                vm.vm(),
                (vm.host().isEmpty() ? "" : "on " + vm.host() + " ") + last + reason,
                vm.image().isEmpty() ? List.of("backups") : List.of("backups", vm.image()),
                boot || damaged
                    ? (boot ? "intarsia test-boot " : "intarsia verify ")
                        + ShellQuoting.of(vm.image())
                    : backupCommand(vm, latest),
                boot || damaged ? "" : vm.host()));
      }
      for (AlertingWarning kind : AlertingWarning.values()) {
        vm.warnings().stream()
            .filter(kind::matches)
            .findFirst()
            .ifPresent(warning -> alerts.add(warning(vm, kind, warning, latest)));
      }
    }
    return alerts;
  }

  private static Alert warning(
      BackupStatus vm, AlertingWarning kind, String text, List<NightlyRun> latest) {
    return new Alert(
        Kind.BACKUP,
        vm.uuid() + " " + kind,
        vm.vm(),
        "was backed up, but " + text,
        List.of("backups", vm.image()),
        backupCommand(vm, latest),
        vm.host());
  }

  /** The command that backs up a VM now: through the nightly job, if its host has one. */
  public static String backupCommand(BackupStatus vm, List<NightlyRun> latest) {
    String name = ShellQuoting.of(vm.vm().startsWith("-") ? vm.uuid() : vm.vm());
    NightlyRun job = NightlyRun.of(latest, vm);
    if (job == null) {
      return "intarsia backup " + name;
    }
    // Any sender can record a job, and root would run the hooks in the file that it names.
    String file =
        job.job().matches("/etc/intarsia/[\\w .-]+\\.toml") ? job.job() : "/path/to/settings.toml";
    String config = job.isDefaultJob() ? "" : "--config " + ShellQuoting.of(file) + " ";
    return "intarsia nightly " + config + name;
  }

  static List<Alert> disk(DiskSpace space) {
    if (!space.isLow() && !space.isFullSoon()) {
      return List.of();
    }
    String text =
        "has "
            + SizeText.of(space.freeBytes())
            + " free of "
            + SizeText.of(space.totalBytes())
            + ".";
    if (space.isFullSoon()) {
      text +=
          " At "
              + SizeText.of(space.bytesPerDay())
              + " per day, it will be full on "
              + space.full()
              + ".";
    }
    return List.of(
        new Alert(
            Kind.DISK,
            space.isLow() ? "low" : "soon",
            "The store's disk",
            text,
            List.of("store"),
            "intarsia gc --dry-run"));
  }

  static List<Alert> commits(List<StoreNode> nodes) {
    return nodes.stream()
        .filter(node -> node.commits() != null && node.commits().isOverdue())
        .map(node ->
            new Alert(
                Kind.COMMIT,
                node.id(),
                node.address(),
                "is late with an automatic commit, so a VM's writes exist only on its host. The"
                    + " node's log has the cause.",
                List.of("nodes"),
                "intarsia live"))
        .toList();
  }

  static List<Alert> journals(List<LiveState> states) {
    List<Alert> alerts = new ArrayList<>();
    for (LiveState state : states) {
      LiveDurability durability = state.image().durability();
      Long bytes = state.image().journalBytes();
      if (durability != null && durability.flushWaitSeconds() >= LONG_FLUSH.toSeconds()) {
        alerts.add(
            journal(
                state,
                "wait",
                "had to wait %d seconds for a flush. Its host's log has the cause."
                    .formatted(durability.flushWaitSeconds())));
      }
      if (bytes != null && bytes > LARGE_JOURNAL_BYTES) {
        alerts.add(
            journal(
                state,
                "size",
                "has a journal of %s, because its commits fail or are too slow."
                    .formatted(SizeText.of(bytes))));
      }
    }
    return alerts;
  }

  private static Alert journal(LiveState state, String cause, String text) {
    return new Alert(
        Kind.JOURNAL,
        state.record().id() + " " + cause,
        state.image().name(),
        text,
        List.of("live"),
        "intarsia live");
  }

  static List<Alert> nodes(List<StoreNode> nodes) {
    return nodes.stream()
        .filter(node -> !node.isActive())
        .filter(node -> !node.isStopped() || node.silence().compareTo(RESTART_TIME) >= 0)
        .map(node ->
            new Alert(
                Kind.NODE,
                node.id(),
                node.address(),
                switch (node.state()) {
                  case "gone" ->
                      "is a " + node.kind() + " that has stopped or cannot reach the database.";
                  case "stopped" -> "is a node that was stopped while its host has live images.";
                  default -> "is a node that other nodes cannot reach.";
                },
                List.of("nodes"),
                "intarsia nodes"))
        .toList();
  }

  /**
   * The cause lasts until a job of the same kind succeeds.
   *
   * @param jobs newest first
   */
  static List<Alert> jobs(List<Job> jobs) {
    Set<String> decided = new HashSet<>();
    List<Alert> alerts = new ArrayList<>();
    for (Job job : jobs) {
      Failure error = job.error();
      Instant end = job.finished();
      if (end != null
          && job.object().isEmpty()
          && (error == null || Scheduler.isScheduled(job))
          && decided.add(job.kind())
          && error != null) {
        alerts.add(
            new Alert(
                Kind.JOB,
                job.kind(),
                job.kind(),
                "failed on " + Times.withZone(end) + ": " + error.message(),
                List.of("jobs", job.id()),
                "intarsia " + job.kind()));
      }
    }
    return alerts;
  }

  /** For the user's own images. The cause lasts until a run succeeds or the default changes. */
  static List<Alert> patches(Principal user, Overview overview) {
    ImageRemedies remedies = new ImageRemedies(overview.statuses());
    List<Alert> alerts = new ArrayList<>();
    for (ImageStatus status : overview.statuses().values()) {
      ImageSummary image = status.image();
      String problem = status.status().problem();
      boolean isOwn = user.administrator() || image.owner().equals(user.name());
      if (isOwn && status.awaited() != null) {
        String candidate = image.name() + "@" + status.awaited();
        alerts.add(
            new Alert(
                Kind.PATCH,
                image.id() + "@" + status.awaited(),
                image.name(),
                "is not patched until you release or remove the candidate " + candidate + ".",
                List.of("images", image.name()),
                "intarsia default " + candidate));
      } else if (isOwn && !problem.isEmpty()) {
        alerts.add(
            new Alert(
                Kind.PATCH,
                image.id() + "@" + image.defaultVersion(),
                image.name(),
                (status.status().omissions().isEmpty()
                        ? "was not patched: "
                        : "was not fully patched: ")
                    + problem
                    + ".",
                List.of("images", image.name()),
                remedies.ofMissingUpdates(image.name()).getFirst().command()));
      }
    }
    return alerts;
  }

  static List<Alert> findings(List<ScanFindings> all, Overview overview) {
    ImageRemedies remedies = new ImageRemedies(overview.statuses());
    List<Alert> alerts = new ArrayList<>();
    for (ScanFindings found : all) {
      if (!found.isAccepted()) {
        Alert alert = of(found);
        List<ImageRemedies.Remedy> fixes = remedies.of(found);
        alerts.add(fixes.isEmpty() ? alert : alert.withCommand(fixes.getFirst().command()));
      }
    }
    return alerts;
  }

  /** Its command lists the findings. */
  public static Alert of(ScanFindings found) {
    if (found.scanner().equals(ScanFindings.FEED_CHECK)) {
      return new Alert(
          Kind.SCAN,
          found.key(),
          found.image() + "@" + found.version(),
          "was not checked completely: "
              + String.join("; ", found.examples())
              + (found.count() > found.examples().size() ? "; and more." : "."),
          List.of("findings", found.image()),
          "intarsia scan " + found.image());
    }
    boolean isOne = found.count() == 1;
    String what =
        found.scanner().isEmpty()
            ? (isOne ? " known vulnerability" : " known vulnerabilities")
            : (isOne ? " finding from " : " findings from ") + found.scanner();
    String examples =
        ": "
            + String.join("; ", found.examples())
            + (found.count() > found.examples().size() ? "; and more." : ".");
    return new Alert(
        Kind.SCAN,
        found.key(),
        found.image() + "@" + found.version(),
        "has "
            + found.count()
            + what
            + (found.examples().isEmpty() ? "." : examples)
            + (found.isDefault() ? "" : " The default version was not scanned completely."),
        List.of("findings", found.image()),
        "intarsia scan " + found.image() + (found.scanner().isEmpty() ? "" : " --with COMMAND"));
  }

  /** The cause lasts however many versions the parent gains, but changes when a wait ends. */
  static List<Alert> outdated(List<OutdatedImage> images, Overview overview) {
    ImageRemedies remedies = new ImageRemedies(overview.statuses());
    List<Alert> alerts = new ArrayList<>();
    for (OutdatedImage each : images) {
      String[] base = each.base().split("@", 2);
      String state =
          (each.waitsFor() == null ? "" : " waiting")
              + (each.withdrawn() == null ? "" : " withdrawn");
      alerts.add(
          new Alert(
              Kind.OUTDATED,
              id(overview, each.image()) + " " + id(overview, base[0]) + "@" + base[1] + state,
              each.image(),
              OutdatedText.problem(each),
              OutdatedText.page(each),
              remedies.ofOutdated(each.image()).getFirst().command()));
    }
    return alerts;
  }

  /** An image keeps its id when it is renamed. */
  private static String id(Overview overview, String name) {
    Image image = overview.images().get(name);
    return image == null ? name : Long.toString(image.id());
  }
}
