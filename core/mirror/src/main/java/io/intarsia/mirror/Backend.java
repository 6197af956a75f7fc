package io.intarsia.mirror;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What rclone says about the storage behind a remote.
 *
 * @param canRename false for object stores, whose uploads are atomic instead
 * @param canListTree whether it can list a tree without a request for each directory
 * @param isBucket whether it is an object store, or a layer above one
 * @param isDirectory whether it is a local directory, with no layer such as crypt above it
 * @param isLayered whether it wraps another remote, as crypt and chunker do
 * @param listedHash a checksum that comes with a listing, by rclone's name; null if there is none
 */
record Backend(
    boolean canRename,
    boolean canListTree,
    boolean isBucket,
    boolean isDirectory,
    boolean isLayered,
    @Nullable String listedHash) {

  /** Reads the output of {@code rclone backend features}. */
  static Backend of(JsonNode description) {
    List<String> hashes =
        description.path("Hashes").valueStream().map(each -> each.asString("")).toList();
    // rclone calls a share a bucket too, but it has real directories.
    boolean isShare = has(description, "BucketBased") && has(description, "DirMove");
    return new Backend(
        has(description, "Move"),
        has(description, "ListR"),
        has(description, "BucketBased") && !isShare,
        has(description, "IsLocal"),
        has(description, "UnWrap"),
        has(description, "SlowHash")
            ? null
            : Stream.of("md5", "sha1").filter(hashes::contains).findFirst().orElse(null));
  }

  private static boolean has(JsonNode description, String feature) {
    return description.at("/Features/" + feature).asBoolean(false);
  }
}
