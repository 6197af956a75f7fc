package io.intarsia.cluster;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.error.StoreFullException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A blob that is written to the {@link StagingArea}, and uploaded on commit. */
final class UploadedBlob implements BlobWriter {
  private final StagingArea area;
  private final String session;
  private final IoConsumer<UploadedBlob> upload;

  /** The bytes, until there is a file. */
  private final List<byte[]> pieces = new ArrayList<>();

  private @Nullable Path file;
  private OutputStream out = OutputStream.nullOutputStream();
  private long length;

  UploadedBlob(StagingArea area, String session, IoConsumer<UploadedBlob> upload) {
    this.area = area;
    this.session = session;
    this.upload = upload;
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    if (file == null && (length > 0 || area.isDiskShort()) && area.tryTakeMemory(count)) {
      pieces.add(Arrays.copyOfRange(bytes, offset, offset + count));
    } else {
      writeToFile(bytes, offset, count);
    }
    length += count;
  }

  private void writeToFile(byte[] bytes, int offset, int count) throws IOException {
    try {
      if (file == null) {
        file = area.createFile(session);
        out = Files.newOutputStream(file);
        for (byte[] piece : pieces) {
          out.write(piece);
        }
        dropPieces();
      }
      out.write(bytes, offset, count);
    } catch (IOException e) {
      String directory = area.directory().toString();
      throw Errno.isFull(e)
          ? new StoreFullException(
              "an upload in " + directory,
              "commit this host's live images, or free other space on that disk, and try again",
              e)
          : DirectoryBlobs.translate(directory, e);
    }
  }

  private void dropPieces() {
    area.returnMemory(pieces.stream().mapToLong(piece -> piece.length).sum());
    pieces.clear();
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public void commit() throws IOException {
    out.close();
    upload.accept(this);
  }

  void sendTo(Bucket bucket, String object) throws IOException {
    if (file == null) {
      bucket.put(object, this::read, length);
    } else {
      bucket.put(object, file);
    }
  }

  InputStream read() throws IOException {
    return file == null
        ? new SequenceInputStream(
            Collections.enumeration(pieces.stream().map(ByteArrayInputStream::new).toList()))
        : Files.newInputStream(file);
  }

  @Override
  public void close() throws IOException {
    dropPieces();
    out.close();
    if (file != null) {
      Files.deleteIfExists(file);
    }
  }
}
