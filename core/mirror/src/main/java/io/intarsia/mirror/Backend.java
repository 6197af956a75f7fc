package io.intarsia.mirror;

import io.intarsia.library.host.Json;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What rclone says about the storage behind a remote.
 *
 * @param canRename false for object stores, whose uploads are atomic instead
 * @param isDirectory whether it is a local directory, with no layer such as crypt above it
 * @param isLayered whether it wraps another remote, as crypt and chunker do
 * @param listedHash a checksum that comes with a listing, by rclone's name; null if there is none
 */
record Backend(
    boolean canRename,
    boolean isBucket,
    boolean isDirectory,
    boolean isLayered,
    @Nullable String listedHash) {

  /** Reads the output of {@code rclone backend features}. */
  static Backend of(Json description) {
    List<String> hashes = description.at("Hashes").elements().stream().map(Json::text).toList();
    return new Backend(
        has(description, "Move"),
        has(description, "BucketBased"),
        has(description, "IsLocal"),
        has(description, "UnWrap"),
        has(description, "SlowHash")
            ? null
            : Stream.of("md5", "sha1").filter(hashes::contains).findFirst().orElse(null));
  }

  private static boolean has(Json description, String feature) {
    return description.text("Features/" + feature).equals("true");
  }

  /**
   * Whether damage can make a file unreadable, as a bad sector or crypt's authentication does. An
   * object store refuses a read for other reasons, such as permissions or an archive class.
   */
  boolean failsOnDamage() {
    return !isBucket || isLayered;
  }
}
