package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatusCodec;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.util.List;

/** Encodes the fields of records that change the status of versions. */
final class StatusChangeCodec {
  private StatusChangeCodec() {}

  /** Whether a change needs the record format that has statuses. */
  static boolean isNeededFor(CatalogChange change) {
    return change instanceof CatalogChange.StatusChanged
        || (change instanceof CatalogChange.DefaultSet set
            && (set.isAutomatic() || set.isFallback() || !set.statuses().isEmpty()));
  }

  static void write(BodyWriter body, CatalogChange.DefaultSet set) {
    body.varint(set.imageId()).varint(set.number() == null ? 0 : set.number());
    write(body.u8(set.isAutomatic() ? 1 : 0).u8(set.isFallback() ? 1 : 0), set.statuses());
  }

  static void write(BodyWriter body, List<VersionStatus.Entry> statuses) {
    body.varint(statuses.size());
    for (VersionStatus.Entry entry : statuses) {
      VersionRecordCodec.writeId(body, entry.id());
      body.bytes(VersionStatusCodec.encode(entry.status()));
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
        () ->
            new VersionStatus.Entry(
                VersionRecordCodec.readId(body),
                VersionStatusCodec.decode(body.bytes(RecordLog.MAX_PAYLOAD))));
  }
}
