package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.PartitionTypeNames;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.manifest.PlaceEntry.Area;
import io.intarsia.library.manifest.PlaceEntry.Segment;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.remote.download.Origin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class ShowReport {
  private static final int WIDTH = 12;

  private ShowReport() {}

  public static void json(
      JsonOutput json,
      VersionDetails details,
      InstalledSoftware software,
      ImageSummary image,
      ImageOptions options,
      @Nullable CloudVersion cloud) {
    VersionsReport.begin(json, details.summary());
    json.put("trusted", details.isTrusted())
        .put("untrustedReason", details.distrust())
        .put("format", details.format())
        .put("leftOut", details.leftOut())
        .put("notes", Origin.otherNotes(details.notes()))
        .put("droppedBytes", details.droppedBytes());
    json(json, details.dropped());
    json.put("readers", details.readers()).array("disks");
    for (DiskDetails disk : details.disks()) {
      json.object()
          .put("name", disk.name())
          .put("target", disk.target())
          .put("virtualBytes", disk.virtualBytes())
          .put("scheme", disk.scheme())
          .put("sha256", disk.sha256())
          .put("problems", disk.problems())
          .array("partitions", disk.partitions(), ShowReport::json)
          .endObject();
    }
    json.endArray().array("attachments");
    for (ListedFile file : details.attachments()) {
      json.object()
          .putName("name", name(file))
          .put("size", file.size())
          .put("sha256", file.sha256())
          .endObject();
    }
    json.endArray();
    VersionDetails.FileDetails kept = details.file();
    if (kept != null) {
      json.object("file")
          .put("format", kept.format())
          .put("size", kept.bytes())
          .put("sha256", kept.sha256())
          .endObject();
    }
    if (cloud != null) {
      CloudReport.json(json, cloud);
    }
    OriginReport.json(json, Origin.of(details.notes()));
    SoftwareReport.json(json, software);
    json.put("owner", image.owner());
    ImageText.json(json, image.details());
    OptionsReport.json(json, options);
    json.endObject();
  }

  /** Lists the data that was replaced with zeros. */
  static void json(JsonOutput json, List<Dropped> dropped) {
    json.array("dropped");
    for (Dropped each : dropped) {
      json.object()
          .put("what", each.what())
          .put("where", each.where())
          .put("bytes", each.bytes())
          .endObject();
    }
    json.endArray();
  }

  /** The path without its leading slash. */
  private static byte[] name(ListedFile file) {
    return Arrays.copyOfRange(file.path(), 1, file.path().length);
  }

  private static void json(JsonOutput json, PartitionDetails partition) {
    FileSystemDetails filesystem = partition.filesystem();
    json.object()
        .put("name", partition.name())
        .put("kind", partition.kind().name().toLowerCase(Locale.ROOT))
        .putOptional("offset", partition.offset())
        .put("length", partition.length())
        .put("type", partition.type())
        .put("uuid", partition.uuid())
        .put("label", partition.label())
        .put("root", partition.root())
        .put("rootDirectory", partition.rootDirectory())
        .put("problem", partition.problem())
        .put("filesystem", filesystem == null ? null : filesystem.type());
    if (filesystem != null) {
      json.put("understood", filesystem.understood())
          .put("filesystemUuid", filesystem.uuid())
          .put("filesystemLabel", filesystem.label())
          .put("blockSize", filesystem.blockSize())
          .put("files", filesystem.files())
          .put("directories", filesystem.directories())
          .put("notes", filesystem.notes());
    }
    if (!partition.segments().isEmpty()) {
      segments(json, partition.segments());
    }
    json.endObject();
  }

  private static void segments(JsonOutput json, List<Segment> segments) {
    json.array("segments");
    for (Segment segment : segments) {
      json.object().put("length", segment.length());
      if (segment.areas().size() > 1) {
        json.put("stripeBytes", segment.stripeBytes());
      }
      json.array("areas");
      for (Area area : segment.areas()) {
        json.object().put("disk", "d" + area.disk()).put("offset", area.offset()).endObject();
      }
      json.endArray().endObject();
    }
    json.endArray();
  }

  public static void text(
      TextOutput text,
      VersionDetails details,
      InstalledSoftware software,
      ImageSummary image,
      ImageOptions options,
      @Nullable CloudVersion cloud)
      throws IOException {
    VersionSummary summary = details.summary();
    text.line(
        summary.image()
            + "@"
            + summary.version()
            + (summary.isDefault() ? " (default)" : "")
            + (summary.isProtected() ? " (protected)" : ""));
    ImageText.text(text, WIDTH, image);
    OptionsReport.text(text, WIDTH, "patch with", options);
    text.pair(WIDTH, "id", summary.id());
    if (summary.lost() > 0) {
      text.pair(
          WIDTH,
          "damaged",
          Counts.text(summary.lost(), "chunk is", "chunks are")
              + " lost; run 'intarsia verify' to list the affected files");
    }
    text.pair(WIDTH, "created", Times.withZone(summary.created()));
    if (summary.derivedFrom() != null) {
      text.pair(WIDTH, "derived from", summary.derivedFrom());
    }
    if (summary.message() != null) {
      text.pair(WIDTH, "message", MessageLine.of(summary.message()));
    }
    StatusReport.text(text, WIDTH, summary.status());
    String distrust = details.distrust();
    if (distrust != null) {
      text.pair(WIDTH, "untrusted", MessageLine.of(distrust));
    }
    if (cloud != null) {
      text.pair(
          WIDTH,
          "openstack",
          MessageLine.of(cloud.text()) + (cloud.used() ? ", exempt from retention" : ""));
    }
    OriginReport.text(text, WIDTH, Origin.of(details.notes()));
    text.pair(WIDTH, "format", details.format());
    VersionDetails.FileDetails file = details.file();
    if (file != null) {
      text.pair(WIDTH, "original", file.format() + ", " + Sizes.text(file.bytes()));
      text.pair(WIDTH, "file sha256", file.sha256());
    }
    for (String leftOut : details.leftOut()) {
      text.pair(WIDTH, "omitted", leftOut);
    }
    for (String note : Origin.otherNotes(details.notes())) {
      text.pair(WIDTH, "note", note);
    }
    for (Dropped dropped : details.dropped()) {
      text.pair(
          WIDTH,
          "dropped",
          dropped.what() + " of " + dropped.where() + ", " + Sizes.text(dropped.bytes()));
    }
    for (ListedFile attachment : details.attachments()) {
      text.pair(
          WIDTH,
          "attachment",
          new String(name(attachment), StandardCharsets.UTF_8)
              + ", "
              + Sizes.text(attachment.size()));
    }
    SoftwareReport.text(text, WIDTH, software);
    for (DiskDetails disk : details.disks()) {
      disk(text, disk);
    }
  }

  private static void disk(TextOutput text, DiskDetails disk) throws IOException {
    text.line()
        .line(
            "disk "
                + disk.label()
                + ": "
                + Sizes.text(disk.virtualBytes())
                + ", partitions: "
                + disk.scheme());
    if (disk.sha256() != null) {
      text.line("sha256 " + disk.sha256());
    }
    for (String problem : disk.problems()) {
      text.line("problem: " + problem);
    }
    new Columns<PartitionDetails>()
        .left("PART", PartitionDetails::name)
        .right("OFFSET", part -> Objects.toString(part.offset(), "-"))
        .right("SIZE", part -> Sizes.text(part.length()))
        .left("TYPE", ShowReport::type)
        .left("FILESYSTEM", part -> part.filesystem() == null ? "-" : part.filesystem().type())
        .right("FILES", part -> files(part.filesystem()))
        .left("", part -> part.root() ? "root" : "")
        .print(text, disk.partitions());
    for (PartitionDetails partition : disk.partitions()) {
      remarks(text, partition);
    }
  }

  private static String type(PartitionDetails part) {
    return part.kind() == StoredPlace.Kind.PARTITION
        ? PartitionTypeNames.text(part.type())
        : part.type();
  }

  private static String files(@Nullable FileSystemDetails filesystem) {
    return filesystem == null || !filesystem.understood() ? "-" : Long.toString(filesystem.files());
  }

  private static void remarks(TextOutput text, PartitionDetails partition) throws IOException {
    if (partition.rootDirectory() != null) {
      text.line(partition.name() + ": the system's root directory is " + partition.rootDirectory());
    }
    if (partition.problem() != null) {
      text.line(partition.name() + ": " + partition.problem());
    }
    if (partition.filesystem() != null) {
      for (String note : partition.filesystem().notes()) {
        text.line(partition.name() + ": " + note);
      }
    }
  }
}
