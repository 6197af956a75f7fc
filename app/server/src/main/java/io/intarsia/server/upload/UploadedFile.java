package io.intarsia.server.upload;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import java.io.IOException;
import java.nio.file.Path;

/** Decrypts an upload as it is read. */
final class UploadedFile implements ByteSource {
  private final ByteSource file;
  private final StoredUpload upload;

  UploadedFile(Path path, StoredUpload upload) throws IOException {
    this.file = FileSource.open(path);
    this.upload = upload;
  }

  @Override
  public long size() {
    return file.size();
  }

  @Override
  public String description() {
    return "the upload";
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    file.read(offset, target, targetOffset, length);
    upload.applyKeys(offset, target, targetOffset, length);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
