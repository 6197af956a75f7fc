package io.intarsia.cli.command.inspect;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.mount.WritableSystem;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The target of {@code mount --rw}.
 *
 * @param live the live image, new or existing
 * @param part the partition to mount; null for all of the guest's file systems
 */
record WritableMount(String live, @Nullable String part) {
  private static final String LIVE = "live/";

  /**
   * Finds or creates the live image.
   *
   * @param what {@code NAME[@V][:PART]}, or {@code live/NAME[:PART]} for an existing one
   */
  static WritableMount of(LiveImages images, String what) throws IOException {
    int colon = what.indexOf(':');
    String part = colon < 0 ? null : what.substring(colon + 1);
    String named = colon < 0 ? what : what.substring(0, colon);
    if (named.startsWith(LIVE)) {
      return new WritableMount(images.find(named.substring(LIVE.length())).name(), part);
    }
    ImageReference image = ImageReference.parse(named);
    String free = freeName(image.name(), images.list().stream().map(LiveImage::name).toList());
    images.create(free, image, null, null);
    return new WritableMount(free, part);
  }

  private static String freeName(String name, List<String> taken) {
    String free = name;
    for (int i = 2; taken.contains(free); i++) {
      free = name + "-" + i;
    }
    return free;
  }

  /** Mounts the live image. On failure, a newly created one is discarded. */
  private WritableSystem mount(
      Systems systems, Path directory, boolean keepsHostKeys, boolean isNew) throws IOException {
    try {
      return WritableSystem.mount(systems, live, part, keepsHostKeys, directory);
    } catch (IOException | RuntimeException e) {
      if (isNew) {
        systems.images().discard(live);
      }
      throw e;
    }
  }

  static String nextSteps(String live) {
    return "your changes are in the live image '"
        + live
        + "'; run 'intarsia commit "
        + live
        + " NEW_IMAGE' to store them as an image, or 'intarsia discard "
        + live
        + "' to delete them";
  }

  /** Mounts, and lets {@code serving} wait until the directory is unmounted. */
  static void run(
      Systems systems,
      String what,
      Path directory,
      boolean keepsHostKeys,
      IoConsumer<WritableSystem> serving)
      throws IOException {
    try (WritableSystem mounted =
        of(systems.images(), what)
            .mount(systems, directory, keepsHostKeys, !what.startsWith(LIVE))) {
      serving.accept(mounted);
    }
  }
}
