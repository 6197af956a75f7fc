package io.intarsia.catalog;

import io.intarsia.catalog.VersionStatus.Boot;
import io.intarsia.catalog.VersionStatus.Conflicts;
import io.intarsia.catalog.VersionStatus.Decision;
import io.intarsia.catalog.VersionStatus.Fixable;
import io.intarsia.catalog.VersionStatus.PatchProblem;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.catalog.VersionStatus.Scan;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes statuses and attempts for records and the catalog; see docs/internals/formats/record.md.
 */
public final class VersionStatusCodec {
  private VersionStatusCodec() {}

  private interface PartWriter<T> {
    void write(DataOutputStream out, T part) throws IOException;
  }

  private interface PartReader<T> {
    T read() throws IOException;
  }

  public static byte[] encode(VersionStatus status) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      writeOptional(out, status.decision(), VersionStatusCodec::writeDecision);
      writeOptional(out, status.scan(), VersionStatusCodec::writeScan);
      writeOptional(out, status.boot(), VersionStatusCodec::writeBoot);
      writeOptional(out, status.conflicts(), VersionStatusCodec::writeConflicts);
      writeOptional(out, status.patchStep(), VersionStatusCodec::writeStep);
      writeOptional(out, status.patchProblem(), VersionStatusCodec::writeProblem);
      if (isExtended(status)) {
        PatchStep step = status.patchStep();
        writeOptional(out, step == null ? null : step.inputs(), VersionStatusCodec::writeInputs);
        out.writeBoolean(step != null && step.isAccounted());
        writeOmissions(out, status.omissions());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("a text in a version's status is too long", e);
    }
    return bytes.toByteArray();
  }

  /** Throws {@link IllegalArgumentException} if the data is not a valid status. */
  public static VersionStatus decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      VersionStatus status =
          new VersionStatus(
              in.readBoolean()
                  ? new Decision(ReleaseState.valueOf(in.readUTF()), in.readUTF(), readAuthor(in))
                  : null,
              in.readBoolean()
                  ? new Scan(in.readBoolean(), in.readInt(), readFixable(in), readAuthor(in))
                  : null,
              in.readBoolean() ? readBoot(in) : null,
              in.readBoolean()
                  ? new Conflicts(in.readInt(), readList(in, () -> in.readUTF()), readAuthor(in))
                  : null,
              in.readBoolean() ? readStep(in) : null,
              in.readBoolean() ? new PatchProblem(in.readUTF(), List.of(), readAuthor(in)) : null);
      if (in.available() > 0) {
        status = readExtension(in, status);
      }
      if (in.read() >= 0) {
        throw new IllegalArgumentException("a version's status has trailing data");
      }
      return status;
    } catch (IOException e) {
      throw new IllegalArgumentException("a version's status is malformed", e);
    }
  }

  /** Whether a status has fields that records before version 13 lack. */
  public static boolean isExtended(VersionStatus status) {
    PatchStep step = status.patchStep();
    return (step != null && (step.inputs() != null || step.isAccounted()))
        || !status.omissions().isEmpty();
  }

  private static VersionStatus readExtension(DataInputStream in, VersionStatus status)
      throws IOException {
    PatchInputs inputs = in.readBoolean() ? readInputs(in) : null;
    boolean isAccounted = in.readBoolean();
    List<Omission> omissions = readOmissions(in);
    PatchStep step = status.patchStep();
    PatchProblem problem = status.patchProblem();
    return new VersionStatus(
        status.decision(),
        status.scan(),
        status.boot(),
        status.conflicts(),
        step == null
            ? null
            : new PatchStep(
                step.kind(), step.from(), step.packages(), step.passed(), inputs, isAccounted),
        problem == null ? null : new PatchProblem(problem.text(), omissions, problem.by()));
  }

  public static byte[] encodeAttempt(PatchAttempt attempt) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      writeInputs(out, attempt.inputs());
      out.writeInt(attempt.from());
      writeOptional(out, attempt.to(), DataOutputStream::writeInt);
      out.writeUTF(attempt.result().name());
      out.writeUTF(attempt.reason());
      writeOmissions(out, attempt.omissions());
      writeAuthor(out, attempt.by());
    } catch (IOException e) {
      throw new IllegalArgumentException("a text in an attempt is too long", e);
    }
    return bytes.toByteArray();
  }

  /** Throws {@link IllegalArgumentException} if the data is not a valid attempt. */
  public static PatchAttempt decodeAttempt(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      PatchAttempt attempt =
          new PatchAttempt(
              readInputs(in),
              in.readInt(),
              in.readBoolean() ? in.readInt() : null,
              PatchAttempt.Result.valueOf(in.readUTF()),
              in.readUTF(),
              readOmissions(in),
              readAuthor(in));
      if (in.read() >= 0) {
        throw new IllegalArgumentException("an attempt has trailing data");
      }
      return attempt;
    } catch (IOException e) {
      throw new IllegalArgumentException("an attempt is malformed", e);
    }
  }

  private static void writeInputs(DataOutputStream out, PatchInputs inputs) throws IOException {
    out.writeUTF(inputs.attempt());
    out.writeUTF(inputs.source());
    out.writeUTF(inputs.changes());
    out.writeUTF(inputs.options());
  }

  private static PatchInputs readInputs(DataInputStream in) throws IOException {
    return new PatchInputs(in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF());
  }

  private static void writeOmissions(DataOutputStream out, List<Omission> omissions)
      throws IOException {
    writeList(
        out,
        omissions,
        (to, each) -> {
          to.writeUTF(each.cause().name());
          to.writeUTF(each.name());
        });
  }

  private static List<Omission> readOmissions(DataInputStream in) throws IOException {
    return readList(in, () -> new Omission(Omission.Cause.valueOf(in.readUTF()), in.readUTF()));
  }

  private static void writeDecision(DataOutputStream out, Decision decision) throws IOException {
    out.writeUTF(decision.state().name());
    out.writeUTF(decision.reason());
    writeAuthor(out, decision.by());
  }

  private static void writeScan(DataOutputStream out, Scan scan) throws IOException {
    out.writeBoolean(scan.isComplete());
    out.writeInt(scan.findings());
    Fixable fixable = scan.fixable();
    for (int count :
        List.of(
            fixable.critical(),
            fixable.high(),
            fixable.medium(),
            fixable.low(),
            fixable.unknown())) {
      out.writeInt(count);
    }
    writeAuthor(out, scan.by());
  }

  private static Fixable readFixable(DataInputStream in) throws IOException {
    return new Fixable(in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readInt());
  }

  private static void writeBoot(DataOutputStream out, Boot boot) throws IOException {
    out.writeUTF(boot.result().name());
    out.writeUTF(boot.reason());
    out.writeBoolean(boot.knowsServices());
    writeList(out, boot.failedServices(), (to, name) -> to.writeUTF(name));
    writeAuthor(out, boot.by());
  }

  private static Boot readBoot(DataInputStream in) throws IOException {
    return new Boot(
        Boot.Result.valueOf(in.readUTF()),
        in.readUTF(),
        in.readBoolean(),
        readList(in, () -> in.readUTF()),
        readAuthor(in));
  }

  private static void writeConflicts(DataOutputStream out, Conflicts conflicts) throws IOException {
    out.writeInt(conflicts.count());
    writeList(out, conflicts.paths(), (to, path) -> to.writeUTF(path));
    writeAuthor(out, conflicts.by());
  }

  private static void writeStep(DataOutputStream out, PatchStep step) throws IOException {
    out.writeUTF(step.kind().name());
    out.writeInt(step.from());
    writeList(out, step.packages(), DataOutputStream::writeLong);
    out.writeUTF(step.passed());
  }

  private static PatchStep readStep(DataInputStream in) throws IOException {
    return new PatchStep(
        PatchStep.Kind.valueOf(in.readUTF()),
        in.readInt(),
        readList(in, in::readLong),
        in.readUTF(),
        null,
        false);
  }

  private static void writeProblem(DataOutputStream out, PatchProblem problem) throws IOException {
    out.writeUTF(problem.text());
    writeAuthor(out, problem.by());
  }

  private static void writeAuthor(DataOutputStream out, @Nullable RecordAuthor author)
      throws IOException {
    out.writeBoolean(author != null);
    if (author != null) {
      out.writeUTF(author.name());
      out.writeLong(author.at().toEpochMilli());
    }
  }

  private static @Nullable RecordAuthor readAuthor(DataInputStream in) throws IOException {
    return in.readBoolean()
        ? new RecordAuthor(in.readUTF(), Instant.ofEpochMilli(in.readLong()))
        : null;
  }

  private static <T> void writeOptional(
      DataOutputStream out, @Nullable T part, PartWriter<T> writer) throws IOException {
    out.writeBoolean(part != null);
    if (part != null) {
      writer.write(out, part);
    }
  }

  private static <T> void writeList(DataOutputStream out, List<T> items, PartWriter<T> writer)
      throws IOException {
    out.writeShort(items.size());
    for (T item : items) {
      writer.write(out, item);
    }
  }

  private static <T> List<T> readList(DataInputStream in, PartReader<T> reader) throws IOException {
    List<T> items = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      items.add(reader.read());
    }
    return items;
  }
}
