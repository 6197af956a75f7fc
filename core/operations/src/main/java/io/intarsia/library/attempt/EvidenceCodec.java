package io.intarsia.library.attempt;

import io.intarsia.library.attempt.PatchEvidence.ChangedPackage;
import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory;
import io.intarsia.library.manifest.Texts;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The form in which evidence is sent and stored. Specified in docs/internals/formats/service.md.
 */
public final class EvidenceCodec {
  /** In Base64, it still fits into one request to a server. */
  public static final int MAX_BYTES = 512 << 10;

  private static final int MAX_PLAIN_BYTES = 16 << 20;
  private static final int MAX_ENTRIES = 1 << 15;
  private static final int FORMAT = 1;

  /** Starts the notes that hold the changes by scripts, which every release can thus show. */
  private static final String SCRIPT = "changed by a script: ";

  private EvidenceCodec() {}

  /** Halves the limits of the lists and logs until the result fits into {@link #MAX_BYTES}. */
  public static byte[] encode(PatchEvidence evidence) throws IOException {
    for (int shift = 0; ; shift++) {
      byte[] plain =
          write(evidence.atMost(MAX_ENTRIES >> shift, PatchEvidence.MAX_LOG_CHARS >> shift));
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(compressed)) {
        out.write(plain);
      }
      if (plain.length <= MAX_PLAIN_BYTES && compressed.size() <= MAX_BYTES) {
        return compressed.toByteArray();
      }
    }
  }

  private static byte[] write(PatchEvidence evidence) {
    BodyWriter body = new BodyWriter().u8(FORMAT).varint(evidence.packages().size());
    for (ChangedPackage each : evidence.packages()) {
      Texts.write(body, each.name());
      Texts.writeOptional(body, each.from());
      Texts.writeOptional(body, each.to());
    }
    for (List<KnownAdvisory> advisories : List.of(evidence.fixed(), evidence.remaining())) {
      body.varint(advisories.size());
      for (KnownAdvisory each : advisories) {
        Texts.write(body, each.id());
        Texts.write(body, each.source());
        Texts.write(body, each.severity());
        body.u8(each.isFixable() ? 1 : 0);
      }
    }
    Texts.writeList(body, evidence.newDefaults());
    Texts.writeList(
        body,
        Stream.concat(
                evidence.notes().stream(), evidence.scriptChanges().stream().map(SCRIPT::concat))
            .toList());
    for (EvidenceLog log : List.of(evidence.output(), evidence.testOutput(), evidence.console())) {
      body.bytes(log.head().getBytes(StandardCharsets.UTF_8)).varint(log.cutBytes());
      body.bytes(log.tail().getBytes(StandardCharsets.UTF_8));
    }
    return body.toByteArray();
  }

  /** Throws if the data is too long or malformed. */
  static PatchEvidence decode(byte[] encoded) throws IOException {
    if (encoded.length > MAX_BYTES) {
      throw new InvalidObjectException("the evidence is too long");
    }
    BodyReader body;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(encoded))) {
      body = new BodyReader(in.readNBytes(MAX_PLAIN_BYTES + 1));
    }
    if (body.u8() != FORMAT) {
      throw new InvalidObjectException("the evidence has an unknown format");
    }
    List<ChangedPackage> packages =
        body.list(
            MAX_ENTRIES,
            3,
            () ->
                new ChangedPackage(
                    Texts.read(body), Texts.readOptional(body), Texts.readOptional(body)));
    List<KnownAdvisory> fixed = advisories(body);
    List<KnownAdvisory> remaining = advisories(body);
    List<String> newDefaults = Texts.readList(body);
    List<String> notes = Texts.readList(body);
    PatchEvidence evidence =
        new PatchEvidence(
            packages,
            fixed,
            remaining,
            newDefaults,
            notes.stream()
                .filter(note -> note.startsWith(SCRIPT))
                .map(note -> note.substring(SCRIPT.length()))
                .toList(),
            notes.stream().filter(note -> !note.startsWith(SCRIPT)).toList(),
            log(body),
            log(body),
            log(body));
    body.end();
    return evidence;
  }

  private static List<KnownAdvisory> advisories(BodyReader body) throws InvalidObjectException {
    return body.list(
        MAX_ENTRIES,
        4,
        () ->
            new KnownAdvisory(
                Texts.read(body), Texts.read(body), Texts.read(body), body.u8() != 0));
  }

  private static EvidenceLog log(BodyReader body) throws InvalidObjectException {
    return new EvidenceLog(text(body), body.varint(Long.MAX_VALUE), text(body));
  }

  private static String text(BodyReader body) throws InvalidObjectException {
    return new String(body.bytes(MAX_PLAIN_BYTES), StandardCharsets.UTF_8);
  }
}
