package io.intarsia.library.manifest;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The root of an image's objects. Its fingerprint identifies this representation of the image.
 *
 * @param disks the fingerprints of the {@link DiskManifest}s of {@code d0}, {@code d1} and so on
 * @param volumes the logical volumes in the disks' partitions
 * @param inFiles the file systems inside files of other file systems
 * @param attachments the fingerprint of a {@link FileSystemManifest} with the attached files, or
 *     null
 * @param file the fingerprint of the image file's {@link FileRecipe}, or null if the file was not
 *     kept
 * @param recordsGaps whether its file systems are known to record all their {@link ListingGap}s.
 *     This only saves work, and is not part of the fingerprint.
 */
public record ImageManifest(
    List<Fingerprint> disks,
    List<PlaceEntry.Volume> volumes,
    List<PlaceEntry.InFile> inFiles,
    @Nullable Fingerprint attachments,
    @Nullable Fingerprint file,
    boolean recordsGaps) {
  private static final int MAX_DISKS = 1 << 12;
  private static final int MAX_PLACES = 1 << 16;
  private static final byte[] RECORDS_GAPS = {1};

  public ImageManifest {
    disks = List.copyOf(disks);
    volumes = List.copyOf(volumes);
    inFiles = List.copyOf(inFiles);
  }

  /** Creates a manifest whose file systems may have gaps that they do not record. */
  public ImageManifest(
      List<Fingerprint> disks,
      List<PlaceEntry.Volume> volumes,
      List<PlaceEntry.InFile> inFiles,
      @Nullable Fingerprint attachments,
      @Nullable Fingerprint file) {
    this(disks, volumes, inFiles, attachments, file, false);
  }

  /** The same disks with another image file, or without one. */
  public ImageManifest withFile(@Nullable Fingerprint recipe) {
    return new ImageManifest(disks, volumes, inFiles, attachments, recipe, recordsGaps);
  }

  public Fingerprint put(ObjectSink sink) throws IOException {
    BodyWriter body = new BodyWriter();
    ReferenceTable references = new ReferenceTable();
    body.varint(disks.size());
    for (Fingerprint disk : disks) {
      body.varint(references.object(disk));
    }
    body.varint(volumes.size());
    for (PlaceEntry.Volume volume : volumes) {
      volume.write(body, references);
    }
    body.varint(inFiles.size());
    for (PlaceEntry.InFile inFile : inFiles) {
      inFile.write(body, references);
    }
    References.writeOptional(body, references, attachments);
    if (file != null) {
      body.varint(references.object(file));
    }
    StoredObject object = StoredObject.of(Kinds.IMAGE, references, body.toByteArray());
    return sink.put(recordsGaps ? object.withAttributes(RECORDS_GAPS) : object);
  }

  public static ImageManifest get(ObjectSource objects, Fingerprint fingerprint)
      throws IOException {
    StoredObject object = objects.get(fingerprint);
    BodyReader body = References.open(object, Kinds.IMAGE);
    List<Fingerprint> disks = body.list(MAX_DISKS, 1, () -> References.object(body, object));
    List<PlaceEntry.Volume> volumes =
        body.list(MAX_PLACES, 9, () -> PlaceEntry.Volume.read(body, object));
    List<PlaceEntry.InFile> inFiles =
        body.list(MAX_PLACES, 7, () -> PlaceEntry.InFile.read(body, object));
    Fingerprint attachments = References.optionalObject(body, object);
    Fingerprint file = body.remaining() == 0 ? null : References.object(body, object);
    boolean recordsGaps = Arrays.equals(object.attributes(), RECORDS_GAPS);
    return new ImageManifest(disks, volumes, inFiles, attachments, file, recordsGaps);
  }
}
