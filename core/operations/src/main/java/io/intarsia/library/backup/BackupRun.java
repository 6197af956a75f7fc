package io.intarsia.library.backup;

import io.intarsia.catalog.Gap;
import io.intarsia.library.manifest.Texts;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored summary of a {@link BackupAttempt}.
 *
 * @param version the version that it created; 0 for none
 * @param warnings includes the reasons for its gaps
 * @param millis how long it took; 0 if neither that nor {@code readBytes} is known
 */
public record BackupRun(
    Instant time,
    int version,
    @Nullable String error,
    List<String> warnings,
    @Nullable String consistency,
    long millis,
    long readBytes) {

  static BackupRun of(Instant time, BackupAttempt attempt) {
    int version = attempt.version() == null ? 0 : attempt.version();
    return new BackupRun(
        time,
        version,
        attempt.error(),
        Stream.concat(attempt.gaps().stream().map(Gap::reason), attempt.warnings().stream())
            .toList(),
        attempt.consistency(),
        attempt.millis(),
        attempt.readBytes());
  }

  BodyWriter write(BodyWriter body) {
    body.varint(time.getEpochSecond()).varint(version);
    Texts.writeOptional(body, error);
    Texts.writeList(body, warnings);
    Texts.writeOptional(body, consistency);
    return body.varint(millis).varint(readBytes);
  }

  static BackupRun read(BodyReader body) throws InvalidObjectException {
    return new BackupRun(
        BackupEntry.time(body),
        body.varintInt(Integer.MAX_VALUE),
        Texts.readOptional(body),
        Texts.readList(body),
        Texts.readOptional(body),
        body.varint(),
        body.varint());
  }
}
