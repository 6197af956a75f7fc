package io.intarsia.command.vms;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorBaseGuard;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveDurability;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveVm;
import io.intarsia.live.LiveWrites;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class LiveCommand extends LibraryCommand {

  public LiveCommand(Intarsia program) {
    super(
        program,
        "List live images.",
        "Shows each live image's size, the version that backs it, the amount of data written to it, and its"
            + " state. For a VM, it also shows the memory, ports and shared directories of its last boot, which"
            + " 'start' uses again. Use 'clone' to create a live image.");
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
    printList(images, LiveCommand::json, text -> text(text, images));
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

  public static void json(JsonOutput json, LiveImage image) {
    keys(json.object(), image).endObject();
  }

  /** Adds its keys to an open object. */
  public static JsonOutput keys(JsonOutput json, LiveImage image) {
    LiveVm vm = vm(image);
    LiveWrites writes = image.writes();
    LiveDurability durability = image.durability();
    return json.put("live", image.name())
        .put("base", image.base())
        .put("virtualBytes", image.virtualBytes())
        .putOptional("writtenBytes", image.knownBytes())
        .putOptional("writtenAgeSeconds", writes == null ? null : writes.ageSeconds())
        .putOptional("reportAgeSeconds", writes == null ? null : writes.reportAgeSeconds())
        .put(
            "committedAt",
            image.committedAt() == null
                ? null
                : image.committedAt().truncatedTo(ChronoUnit.SECONDS).toString())
        .put("durability", durability == null ? null : durability.kind())
        .putOptional("journalBytes", image.journalBytes())
        .putOptional("flushWaitSeconds", durability == null ? null : durability.flushWaitSeconds())
        .put("orphaned", image.isOrphaned())
        .put("usedBy", image.usedBy())
        .put("host", image.host())
        .put("otherDisks", image.otherDisks())
        .put("gone", image.gone())
        .put("running", image.running())
        .put("state", vm.state())
        .putOptional("memoryBytes", vm.memoryBytes() == 0 ? null : vm.memoryBytes())
        .put("ports", vm.ports())
        .put("mounts", vm.mounts());
  }
}
