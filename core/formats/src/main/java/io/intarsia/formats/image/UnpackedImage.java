package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An image from an archive or compressed file, whose omitted contents are {@code around}. */
record UnpackedImage(
    DiskImage image, ByteSource packed, List<Attachment> attachments, List<String> around)
    implements DiskImage {

  @Override
  public String format() {
    return image.format();
  }

  @Override
  public ByteSource disk() {
    return image.disk();
  }

  @Override
  public List<ByteSource> disks() {
    return image.disks();
  }

  @Override
  public List<Integer> sectorBytes() {
    return image.sectorBytes();
  }

  @Override
  public List<String> leftOut() {
    List<String> phrases = new ArrayList<>(image.leftOut());
    phrases.addAll(around);
    return phrases;
  }

  @Override
  public List<String> notes() {
    return image.notes();
  }

  @Override
  public @Nullable DiskImage wholeBox() {
    return image.wholeBox();
  }

  @Override
  public void close() throws IOException {
    try (packed) {
      image.close();
    }
  }
}
