package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.archive.ExtraMembers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An image from an archive or compressed file, whose other contents are {@code around}. */
record UnpackedImage(DiskImage image, ByteSource packed, ExtraMembers around) implements DiskImage {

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
  public List<Attachment> attachments() {
    return around.addedTo(image.attachments());
  }

  @Override
  public List<String> leftOut() {
    List<String> phrases = new ArrayList<>(image.leftOut());
    phrases.addAll(around.leftOut());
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
