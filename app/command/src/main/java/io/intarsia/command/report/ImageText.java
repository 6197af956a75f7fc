package io.intarsia.command.report;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLock;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Formats an image's metadata: description, labels, permissions and lock. */
public final class ImageText {
  private ImageText() {}

  public static String right(AccessRight right) {
    return right.name().toLowerCase(Locale.ROOT);
  }

  /** Adds all metadata keys to the open object. */
  public static void json(JsonOutput json, ImageDetails details) {
    json.put("description", details.description());
    labels(json, details);
    access(json, details);
    ImageLock lock = details.lock();
    if (lock != null) {
      json.object("lock")
          .put("holder", lock.holder())
          .put("reason", lock.reason())
          .put("holderMayCommit", lock.holderMayCommit())
          .put("since", lock.since().toString())
          .endObject();
    }
  }

  public static void labels(JsonOutput json, ImageDetails details) {
    json.array("labels");
    details
        .labels()
        .forEach((key, value) -> json.object().put("key", key).put("value", value).endObject());
    json.endArray();
  }

  public static void access(JsonOutput json, ImageDetails details) {
    json.array("access");
    details
        .access()
        .forEach(
            (who, right) -> json.object().put("who", who).put("right", right(right)).endObject());
    json.endArray();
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
}
