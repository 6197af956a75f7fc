package io.intarsia.command.vms;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveDurability;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveVm;
import io.intarsia.live.LiveWrites;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class LiveCommand extends LibraryCommand {

  public LiveCommand(Intarsia program) {
    super(
        program,
        "List live images.",
        "Shows each live image's size, the version that backs it, the amount of data written to it,"
            + " and its state. For a VM, it also shows the memory, ports and shared directories of"
            + " its last boot, which 'start' uses again. Use 'clone' to create a live image.");
    withoutOtherStoreWarning();
    examples("intarsia live", "intarsia --json live");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<LiveImage> images;
    try (LiveService live = LiveService.of(library)) {
      images = live.list();
    }
    MirrorBaseGuard.warn(library, program);
    printList(images, LiveJson::of, text -> text(text, images));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, List<LiveImage> images) throws IOException {
    Columns<LiveImage> columns =
        new Columns<LiveImage>()
            .left("LIVE", LiveImage::name)
            .left("BASE", LiveCommand::base)
            .right("SIZE", image -> Sizes.text(image.virtualBytes()))
            .right(
                "WRITTEN",
                image -> image.knownBytes() != null ? Sizes.text(image.knownBytes()) : "unknown");
    if (images.stream().anyMatch(image -> image.host() != null)) {
      columns.right(
          "AGE", image -> image.writtenAge() != null ? Durations.age(image.writtenAge()) : null);
      columns.left("HOST", image -> image.gone() ? image.host() + ", gone" : image.host());
    }
    if (images.stream().anyMatch(image -> image.committedAt() != null)) {
      columns.right(
          "COMMITTED",
          image -> image.commitAge() != null ? Durations.age(image.commitAge()) + " ago" : null);
    }
    if (images.stream().anyMatch(image -> image.durability() != null)) {
      columns
          .left(
              "DURABILITY", image -> image.durability() != null ? image.durability().kind() : null)
          .right(
              "JOURNAL",
              image -> image.journalBytes() != null ? Sizes.text(image.journalBytes()) : null);
    }
    columns.left("STATE", LiveCommand::state);
    if (images.stream().anyMatch(image -> vm(image).memoryBytes() > 0)) {
      columns
          .right("MEMORY", image -> vm(image).memoryBytes() == 0 ? "" : memory(vm(image)))
          .left("PORTS", image -> String.join(", ", vm(image).ports()))
          .left("MOUNTS", image -> String.join(", ", vm(image).mounts()));
    }
    columns.print(text, images);
  }

  private static @Nullable String base(LiveImage image) {
    if (image.committedAt() == null) {
      return image.base();
    }
    return image.base() == null ? "changes" : image.base() + " + changes";
  }

  /** In the form that --memory takes. */
  private static String memory(LiveVm vm) {
    long mebibytes = vm.memoryBytes() >> 20;
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "GiB" : mebibytes + "MiB";
  }

  private static String state(LiveImage image) {
    if (image.isOrphaned()) {
      return "orphaned (commit or discard it)";
    } else if (image.running()) {
      return switch (vm(image).state()) {
        case "booting" -> "running (booting)";
        case "stopping" -> "running (shutting down)";
        case "paused" -> "paused (the store is full)";
        default -> "running";
      };
    } else if (image.usedBy() != null) {
      return "in use by " + image.usedBy();
    }
    return image.vm() == null ? "" : LiveVm.STOPPED;
  }

  /** A live image without a VM counts as stopped. */
  private static LiveVm vm(LiveImage image) {
    LiveVm vm = image.vm();
    return vm != null
        ? vm
        : new LiveVm(image.running() ? "running" : LiveVm.STOPPED, 0, List.of(), List.of());
  }

  /// @param base the backing version, `NAME@V`; null if it started empty and has never been
  ///   committed as a version
  /// @param writtenBytes disk space used by uncommitted writes; null if they are on another host
  ///   and unknown
  /// @param writtenAgeSeconds in a cluster, the age of the oldest of them; null if there are none
  ///   or it is unknown
  /// @param reportAgeSeconds the time since another host reported them
  /// @param committedAt the time of its last [automatic
  ///   commit](../guides/nodes.md#automatic-commits); null if it has none since its backing version
  /// @param durability in a cluster, [where its flushed writes are](nodes.md#durability):
  ///   `cluster`, `local` or `pending`
  /// @param journalBytes the size of its journal; null if it has none
  /// @param flushWaitSeconds in a cluster, the longest wait of a flush for the journal in the last
  ///   five minutes
  /// @param orphaned whether its uncommitted writes have [lost their live
  ///   image](nodes.md#discarding-from-another-host)
  /// @param usedBy the process that has it open, or a client that may reconnect
  /// @param host the host that holds its overlay; null unless the store is shared between hosts
  /// @param otherDisks in a cluster, the live images that [belong to the same
  ///   VM](../guides/nodes.md#vms-with-several-disks)
  /// @param gone whether that host is [gone](nodes.md#node-states)
  /// @param running whether [`run`](../guides/run.md) has a VM running on it on this host
  /// @param state of that VM: `booting`, `running`, `paused`, `stopping` or `stopped`
  /// @param memoryBytes of its last boot; null if no options are saved
  /// @param ports forwarded in its last boot, each as `HOST_PORT:GUEST_PORT`
  /// @param mounts shared in its last boot, each as `HOST:GUEST:ro` or `HOST:GUEST:rw`
  public record LiveJson(
      String live,
      @Nullable String base,
      long virtualBytes,
      @Nullable Long writtenBytes,
      @Nullable Long writtenAgeSeconds,
      @Nullable Long reportAgeSeconds,
      @Nullable Instant committedAt,
      @Nullable String durability,
      @Nullable Long journalBytes,
      @Nullable Long flushWaitSeconds,
      boolean orphaned,
      @Nullable String usedBy,
      @Nullable String host,
      List<String> otherDisks,
      boolean gone,
      boolean running,
      String state,
      @Nullable Long memoryBytes,
      List<String> ports,
      List<String> mounts) {
    public static LiveJson of(LiveImage image) {
      LiveVm vm = vm(image);
      LiveWrites writes = image.writes();
      LiveDurability durability = image.durability();
      return new LiveJson(
          image.name(),
          image.base(),
          image.virtualBytes(),
          image.knownBytes(),
          writes == null ? null : writes.ageSeconds(),
          writes == null ? null : writes.reportAgeSeconds(),
          image.committedAt() == null ? null : image.committedAt().truncatedTo(ChronoUnit.SECONDS),
          durability == null ? null : durability.kind(),
          image.journalBytes(),
          durability == null ? null : durability.flushWaitSeconds(),
          image.isOrphaned(),
          image.usedBy(),
          image.host(),
          image.otherDisks(),
          image.gone(),
          image.running(),
          vm.state(),
          vm.memoryBytes() == 0 ? null : vm.memoryBytes(),
          vm.ports(),
          vm.mounts());
    }
  }
}
