package io.intarsia.library.backup;

import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.service.EntryList;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.time.Instant;
import java.util.List;

/** The encoding of a {@link NightlyRun}. Specified in docs/internals/formats/nightly.md. */
public final class StoredRun {
  public static final EntryList<NightlyRun> LIST =
      new EntryList<>("nightly runs", StoredRun::write, StoredRun::read);

  private StoredRun() {}

  static int bytes(NightlyRun run) {
    BodyWriter body = new BodyWriter();
    write(run, body);
    return body.length();
  }

  static void write(NightlyRun run, BodyWriter body) {
    List.of(run.id(), run.host(), run.process()).forEach(text -> Texts.write(body, text));
    body.varint(seconds(run.started())).varint(seconds(run.updated()));
    body.varint(run.state().code()).varint(run.next() == null ? 0 : seconds(run.next()));
    body.varint(run.settings().size());
    for (Setting each : run.settings()) {
      List.of(each.name(), each.value(), each.source()).forEach(text -> Texts.write(body, text));
    }
    body.varint(run.steps().size());
    for (NightlyStep step : run.steps()) {
      Texts.write(body, step.name());
      Texts.writeOptional(body, step.vm());
      Texts.writeOptional(body, step.retention());
      body.varint(step.outcome().code()).varint(step.millis());
      Texts.write(body, step.message());
      Texts.write(body, step.log());
    }
  }

  private static long seconds(Instant time) {
    return Math.max(0, time.getEpochSecond());
  }

  static NightlyRun read(BodyReader body) throws InvalidObjectException {
    String id = Texts.read(body);
    String host = Texts.read(body);
    String process = Texts.read(body);
    Instant started = BackupEntry.time(body);
    Instant updated = BackupEntry.time(body);
    NightlyRun.State state = Codes.read(body, NightlyRun.State.values(), NightlyRun.State::code);
    Instant next = BackupEntry.time(body);
    return new NightlyRun(
        id,
        host,
        process,
        started,
        updated,
        state,
        next.equals(Instant.EPOCH) ? null : next,
        body.list(
            NightlyRun.MAX_ITEMS,
            3,
            () -> new Setting(Texts.read(body), Texts.read(body), Texts.read(body))),
        body.list(NightlyRun.MAX_ITEMS, 7, () -> step(body)));
  }

  private static NightlyStep step(BodyReader body) throws InvalidObjectException {
    return new NightlyStep(
        Texts.read(body),
        Texts.readOptional(body),
        Texts.readOptional(body),
        Codes.read(body, NightlyStep.Outcome.values(), NightlyStep.Outcome::code),
        body.varint(),
        Texts.read(body),
        Texts.read(body));
  }
}
