package io.intarsia.packages.reader;

import io.intarsia.packages.ArchiveDetails;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.PackageOrigin;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** Software as bytes, to be kept as a fact. Specified in docs/internals/formats/search.md. */
public final class SoftwareCodec {
  /**
   * Every cache of packages is keyed by this number. Increment it when the readers find more or the
   * encoding changes.
   */
  public static final int REVISION = 8;

  private SoftwareCodec() {}

  public static byte[] encode(InstalledSoftware software) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      OperatingSystem system = software.system();
      out.writeBoolean(system != null);
      if (system != null) {
        write(out, system);
      }
      out.writeInt(software.packages().size());
      for (InstalledPackage each : software.packages()) {
        write(out, each);
      }
      writeAll(out, software.notes());
      writeAll(out, software.containers());
      writeAll(out, software.defaultKernels());
      writeOtherSystems(out, software.packages());
    }
    return bytes.toByteArray();
  }

  public static InstalledSoftware decode(byte[] bytes) throws IOException {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
      OperatingSystem system = in.readBoolean() ? readSystem(in) : null;
      int count = in.readInt();
      List<InstalledPackage> packages = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        packages.add(readPackage(in));
      }
      List<String> notes = readAll(in);
      List<String> containers = readAll(in);
      List<String> defaultKernels = readAll(in);
      while (in.read() == 1) {
        OtherSystem other = new OtherSystem(in.readUTF(), readSystem(in));
        for (int left = in.readInt(); left > 0; left--) {
          int number = in.readInt();
          packages.set(number, packages.get(number).withSystem(other));
        }
      }
      return new InstalledSoftware(system, packages, notes, containers, defaultKernels);
    }
  }

  private static void writeOtherSystems(DataOutputStream out, List<InstalledPackage> packages)
      throws IOException {
    Map<OtherSystem, List<Integer>> numbers = new LinkedHashMap<>();
    for (int i = 0; i < packages.size(); i++) {
      OtherSystem other = packages.get(i).otherSystem();
      if (other != null) {
        numbers.computeIfAbsent(other, _ -> new ArrayList<>()).add(i);
      }
    }
    for (Map.Entry<OtherSystem, List<Integer>> each : numbers.entrySet()) {
      out.write(1);
      out.writeUTF(each.getKey().partition());
      write(out, each.getKey().system());
      out.writeInt(each.getValue().size());
      for (int number : each.getValue()) {
        out.writeInt(number);
      }
    }
  }

  private static void write(DataOutputStream out, OperatingSystem system) throws IOException {
    out.writeUTF(system.id());
    out.writeUTF(system.name());
    writeOptional(out, system.release());
    writeOptional(out, system.architecture());
    writeAll(out, system.kernels());
    writeOptional(out, system.boot());
    writeOptional(out, system.hostname());
  }

  private static OperatingSystem readSystem(DataInputStream in) throws IOException {
    return new OperatingSystem(
        in.readUTF(),
        in.readUTF(),
        readOptional(in),
        readOptional(in),
        readAll(in),
        readOptional(in),
        readOptional(in));
  }

  private static void write(DataOutputStream out, InstalledPackage each) throws IOException {
    out.writeUTF(each.manager());
    out.writeUTF(each.name());
    out.writeUTF(each.version());
    out.writeUTF(each.architecture());
    writeOptional(out, each.source());
    writeOptional(out, each.sourceVersion());
    writeOptional(out, each.section());
    writeOptional(out, each.licence());
    out.writeUTF(each.path());
    PackageOrigin origin = each.origin();
    out.writeBoolean(origin != null);
    if (origin != null) {
      out.writeUTF(origin.publisher().name());
      writeOptional(out, origin.vendor());
      writeOptional(out, origin.moduleStream());
      writeOptional(out, origin.owner());
    }
    ArchiveDetails archive = each.archive();
    out.writeBoolean(archive != null);
    if (archive != null) {
      out.writeUTF(archive.entry());
      writeAll(out, archive.artifacts());
      writeAll(out, archive.namespaces());
      out.writeBoolean(archive.isConfirmed());
    }
  }

  private static InstalledPackage readPackage(DataInputStream in) throws IOException {
    return new InstalledPackage(
        in.readUTF(),
        in.readUTF(),
        in.readUTF(),
        in.readUTF(),
        readOptional(in),
        readOptional(in),
        readOptional(in),
        readOptional(in),
        in.readUTF(),
        null,
        in.readBoolean() ? readOrigin(in) : null,
        in.readBoolean()
            ? new ArchiveDetails(in.readUTF(), readAll(in), readAll(in), in.readBoolean())
            : null);
  }

  private static PackageOrigin readOrigin(DataInputStream in) throws IOException {
    return new PackageOrigin(
        PackageOrigin.Publisher.valueOf(in.readUTF()),
        readOptional(in),
        readOptional(in),
        readOptional(in));
  }

  private static void writeAll(DataOutputStream out, List<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeUTF(text);
    }
  }

  private static List<String> readAll(DataInputStream in) throws IOException {
    int count = in.readInt();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      texts.add(in.readUTF());
    }
    return texts;
  }

  private static void writeOptional(DataOutputStream out, @Nullable String text)
      throws IOException {
    out.writeBoolean(text != null);
    if (text != null) {
      out.writeUTF(text);
    }
  }

  private static @Nullable String readOptional(DataInputStream in) throws IOException {
    return in.readBoolean() ? in.readUTF() : null;
  }
}
