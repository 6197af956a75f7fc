package io.intarsia.command.report;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLock;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats an image's metadata: description, labels, permissions and lock. */
public final class ImageText {
  private ImageText() {}

  public static String right(AccessRight right) {
    return right.name().toLowerCase(Locale.ROOT);
  }

  /** The lines of {@code show} that are about the image, not the version. */
  static void text(TextOutput text, int width, ImageSummary image) throws IOException {
    ImageDetails details = image.details();
    if (details.description() != null) {
      text.pair(width, "description", MessageLine.of(details.description()));
    }
    if (!details.labels().isEmpty()) {
      text.pair(width, "labels", labels(details));
    }
    text.pair(width, "owner", MessageLine.of(image.owner()));
    if (!details.access().isEmpty()) {
      text.pair(
          width,
          "access",
          details.access().entrySet().stream()
              .map(entry -> entry.getKey() + ":" + right(entry.getValue()))
              .collect(Collectors.joining(" ")));
    }
    if (image.locked()) {
      text.pair(width, "lock", locked(details));
    }
    if (image.pinned()) {
      text.pair(width, "pinned to", image.name() + "@" + image.defaultVersion());
    }
  }

  /** Formats labels as space-separated {@code key=value} pairs. */
  public static String labels(ImageDetails details) {
    StringJoiner labels = new StringJoiner(" ");
    details.labels().forEach((key, value) -> labels.add(key + "=" + value));
    return MessageLine.printable(labels.toString());
  }

  /** Says who locked the image, and why. */
  public static String locked(ImageDetails details) {
    ImageLock lock = details.lock();
    if (lock == null) {
      return "locked";
    }
    String reason = lock.reason() == null ? "" : ": " + lock.reason();
    return MessageLine.of("locked by " + lock.holder() + reason);
  }

  /** Whether an image has a label, given as KEY or KEY=VALUE. */
  public static boolean hasLabel(ImageSummary image, String label) {
    int equals = label.indexOf('=');
    String key = equals < 0 ? label : label.substring(0, equals);
    String value = image.details().labels().get(key);
    return value != null && (equals < 0 || value.equals(label.substring(equals + 1)));
  }

  /// @param access of users other than the owner
  /// @param lock missing if unlocked, or its holder was not recorded
  public record DetailKeys(
      @Nullable String description,
      List<LabelJson> labels,
      List<GrantJson> access,
      Optional<ImageLock> lock) {
    public static DetailKeys of(ImageDetails details) {
      return new DetailKeys(
          details.description(),
          LabelJson.of(details),
          GrantJson.of(details),
          Optional.ofNullable(details.lock()));
    }
  }

  public record LabelJson(String key, String value) {
    public static List<LabelJson> of(ImageDetails details) {
      return details.labels().entrySet().stream()
          .map(each -> new LabelJson(each.getKey(), each.getValue()))
          .toList();
    }
  }

  /// @param who a user or `@group`; `@everybody` means all users
  /// @param right `read`, `write` or `admin`
  public record GrantJson(String who, AccessRight right) {
    public static List<GrantJson> of(ImageDetails details) {
      return details.access().entrySet().stream()
          .map(each -> new GrantJson(each.getKey(), each.getValue()))
          .toList();
    }
  }
}
