package io.intarsia.library.backup;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.manifest.Texts;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one attempt left out. Specified in docs/internals/formats/service.md.
 *
 * @param key see {@link BackupEntry#key}
 * @param version the version that has the gaps; null if they kept the attempt from storing anything
 */
record BackupGaps(String key, @Nullable VersionId version, List<Gap> gaps) {
  static final int MAX_GAPS = 16;

  /** Whether an entry still needs them. */
  boolean belongsTo(BackupEntry entry) {
    return version == null
        ? key.equals(entry.key())
        : key.startsWith(entry.uuid() + "/")
            && entry.made().stream().anyMatch(made -> made.version().equals(version));
  }

  void write(BodyWriter body) {
    Texts.write(body, key);
    body.u8(version == null ? 0 : 1);
    if (version != null) {
      body.varint(version.imageId()).varint(version.number());
    }
    body.varint(gaps.size());
    for (Gap gap : gaps) {
      Stream.of(gap.kind().name(), gap.image(), gap.name(), gap.reason(), gap.acceptance())
          .forEach(text -> Texts.write(body, text));
    }
  }

  static BackupGaps read(BodyReader body) throws InvalidObjectException {
    return new BackupGaps(
        Texts.read(body),
        body.u8() == 0 ? null : new VersionId(body.varint(), body.varint()),
        body.list(MAX_GAPS, 5, () -> gap(body)));
  }

  /** A kind that a later release has added still makes the backup incomplete. */
  private static Gap gap(BodyReader body) throws InvalidObjectException {
    String word = Texts.read(body);
    GapKind kind =
        Stream.of(GapKind.values())
            .filter(each -> each.name().equals(word))
            .findFirst()
            .orElse(GapKind.BACKUP_DISK);
    return Gap.of(kind, Texts.read(body), null, Texts.read(body), Texts.read(body))
        .acceptedBy(Texts.read(body));
  }
}
