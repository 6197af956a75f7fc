package io.intarsia.remote.download;

import io.intarsia.library.defaults.ReleaseRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a downloaded version records in its notes; see docs/internals/formats/download.md. Anyone
 * who may add a version can write them, so they are not a reason to fetch or read anything.
 *
 * @param source without secrets
 * @param sourceId distinguishes sources that differ only in their hidden parts; may be empty
 * @param checksum of the downloaded file
 * @param signer the fingerprint of the key that signed the checksum list, if that was verified
 * @param revision identifies the file on the web server; may be empty
 * @param modified the file's Last-Modified header in seconds since 1970, or 0
 * @param options the check-in options to repeat, separated by spaces
 * @param upstream the name of the upstream image that supplied the source, or null
 */
public record Origin(
    Source source,
    String sourceId,
    Checksum checksum,
    @Nullable String signer,
    String revision,
    long modified,
    String options,
    @Nullable String upstream) {
  public static final String PREFIX = ReleaseRequest.DOWNLOAD;
  private static final String SEPARATOR = ": ";

  /** Returns null if the version was not downloaded. */
  public static @Nullable Origin of(List<String> notes) {
    Map<String, String> fields = new HashMap<>();
    for (String note : notes) {
      String[] parts = note.split(SEPARATOR, 2);
      if (note.startsWith(PREFIX) && parts.length == 2) {
        fields.put(parts[0].substring(PREFIX.length()), parts[1]);
      }
    }
    String url = fields.get("url");
    String checksum = fields.get("checksum");
    String modified = fields.getOrDefault("modified", "");
    return url == null || checksum == null
        ? null
        : new Origin(
            new Source(
                url,
                fields.get("required sha256"),
                fields.get("verified against"),
                fields.get("keyring")),
            fields.getOrDefault("source id", ""),
            new Checksum(checksum),
            fields.get("signed by"),
            fields.getOrDefault("revision", ""),
            modified.matches("\\d{1,18}") ? Long.parseLong(modified) : 0,
            fields.getOrDefault("options", ""),
            fields.get("upstream"));
  }

  /** The origin of the last download, given the notes of several versions, oldest first. */
  public static @Nullable Origin latest(List<String> notes) {
    for (int i = notes.size() - 1; i >= 0; i--) {
      if (notes.get(i).startsWith(PREFIX + "url" + SEPARATOR)) { // the first note of a download
        return of(notes.subList(i, notes.size()));
      }
    }
    return null;
  }

  public static List<String> otherNotes(List<String> notes) {
    return notes.stream().filter(note -> !note.startsWith(PREFIX)).toList();
  }

  public Origin withRevision(String other) {
    return new Origin(source, sourceId, checksum, signer, other, modified, options, upstream);
  }

  public Origin withUpstream(@Nullable String name) {
    return new Origin(source, sourceId, checksum, signer, revision, modified, options, name);
  }

  public boolean isVerified() {
    return source.sha256() != null || source.checksums() != null;
  }

  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    add(notes, "url", source.url());
    add(notes, "source id", sourceId);
    add(notes, "checksum", checksum.hex());
    add(notes, "required sha256", source.sha256());
    add(notes, "verified against", source.checksums());
    add(notes, "keyring", source.keyring());
    add(notes, "signed by", signer);
    add(notes, "revision", revision);
    add(notes, "modified", modified == 0 ? null : Long.toString(modified));
    add(notes, "options", options);
    add(notes, "upstream", upstream);
    return notes;
  }

  private static void add(List<String> notes, String key, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      notes.add(PREFIX + key + SEPARATOR + value);
    }
  }
}
