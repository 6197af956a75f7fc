package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatusCodec;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.util.List;

/** Encodes the fields of records with statuses of versions, or attempts of {@code patch}. */
public final class StatusChangeCodec {
  private StatusChangeCodec() {}

  /** Whether a change needs the record format that has statuses. */
  static boolean isNeededFor(CatalogChange change) {
    return change instanceof CatalogChange.StatusChanged
        || (change instanceof CatalogChange.DefaultSet set
            && (set.isAutomatic() || set.isFallback() || !set.statuses().isEmpty()));
  }

  /** Whether a change needs {@link RecordLog#ATTEMPT_VERSION}. */
  public static boolean needsAttemptFormat(CatalogChange change) {
    return change instanceof CatalogChange.AttemptRecorded
        || change instanceof CatalogChange.OptionsSaved
        || (change instanceof CatalogChange.VersionAdded added && added.hasStatus())
        || (change instanceof CatalogChange.StatusChanged changed
            && changed.statuses().stream()
                .anyMatch(each -> VersionStatusCodec.isExtended(each.status())));
  }

  static void write(BodyWriter body, VersionStatus status) {
    body.bytes(VersionStatusCodec.encode(status));
  }

  static VersionStatus readStatus(BodyReader body) throws InvalidObjectException {
    return VersionStatusCodec.decode(body.bytes(RecordLog.MAX_PAYLOAD));
  }

  static void write(BodyWriter body, CatalogChange.AttemptRecorded recorded) {
    body.varint(recorded.imageId()).bytes(VersionStatusCodec.encodeAttempt(recorded.attempt()));
  }

  static CatalogChange.AttemptRecorded readAttempt(BodyReader body) throws InvalidObjectException {
    return new CatalogChange.AttemptRecorded(
        body.varint(Long.MAX_VALUE),
        VersionStatusCodec.decodeAttempt(body.bytes(RecordLog.MAX_PAYLOAD)));
  }

  static void write(BodyWriter body, CatalogChange.DefaultSet set) {
    body.varint(set.imageId()).varint(set.number() == null ? 0 : set.number());
    write(body.u8(set.isAutomatic() ? 1 : 0).u8(set.isFallback() ? 1 : 0), set.statuses());
  }

  static void write(BodyWriter body, List<VersionStatus.Entry> statuses) {
    body.varint(statuses.size());
    for (VersionStatus.Entry entry : statuses) {
      VersionRecordCodec.writeId(body, entry.id());
      write(body, entry.status());
    }
  }

  static CatalogChange.DefaultSet readDefault(BodyReader body) throws InvalidObjectException {
    long image = body.varint(Long.MAX_VALUE);
    long number = body.varint(Long.MAX_VALUE);
    return new CatalogChange.DefaultSet(
        image, number == 0 ? null : number, body.u8() != 0, body.u8() != 0, readStatuses(body));
  }

  static List<VersionStatus.Entry> readStatuses(BodyReader body) throws InvalidObjectException {
    return body.list(
        RecordLog.MAX_PAYLOAD,
        3,
        () -> new VersionStatus.Entry(VersionRecordCodec.readId(body), readStatus(body)));
  }
}
