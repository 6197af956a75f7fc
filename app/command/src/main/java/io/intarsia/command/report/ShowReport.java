package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.PartitionTypeNames;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.VersionSummary;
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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class ShowReport {
  private static final int WIDTH = 12;

  private ShowReport() {}

  /** The path without its leading slash. */
  static byte[] name(ListedFile file) {
    return Arrays.copyOfRange(file.path(), 1, file.path().length);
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
