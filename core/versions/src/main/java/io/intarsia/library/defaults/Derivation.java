package io.intarsia.library.defaults;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.library.record.RecordField;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.store.error.InvalidObjectException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a version was made from. Its parent does not tell: a fresh build has its predecessor as
 * parent, and a rebase only the new base. A fresh build has no such field.
 *
 * @param sources the creation times, in milliseconds, of the versions that it changes
 * @param recipe see {@link ReleaseRequest#recipe}
 * @param liveFile see {@link ReleaseRequest#liveFile}
 * @param command see {@link ReleaseRequest#command}
 */
public record Derivation(
    List<Long> sources,
    @Nullable String recipe,
    @Nullable String liveFile,
    @Nullable String command) {
  private static final RecordField<Derivation> FIELD =
      new RecordField<>("derivation", Derivation.class, false);
  private static final Derivation NONE = new Derivation(List.of(), null, null, null);

  public Derivation {
    sources = List.copyOf(sources);
  }

  public static Derivation of(List<Instant> sources, ReleaseRequest request) {
    return new Derivation(
        sources.stream().map(Instant::toEpochMilli).distinct().toList(),
        ReleaseRequest.DOWNLOAD.equals(request.recipe()) ? null : request.recipe(),
        request.liveFile(),
        request.command());
  }

  static Derivation of(Catalog catalog, Version version) throws IOException {
    byte[] payload = catalog.record(version.recordNumber());
    return payload == null ? NONE : in(VersionRecordCodec.decode(payload).fields());
  }

  public static Derivation in(TaggedFields fields) {
    try {
      return Objects.requireNonNullElse(fields.get(FIELD), NONE);
    } catch (InvalidObjectException e) {
      DebugLog.ignored("cannot tell what a version was made from", e);
      return NONE;
    }
  }

  public TaggedFields addTo(TaggedFields fields) throws InvalidObjectException {
    return equals(NONE) ? fields : fields.with(FIELD, this);
  }
}
