package io.intarsia.pictures;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import javax.imageio.stream.ImageInputStream;

/** A JPEG's component count (4 is CMYK) and EXIF orientation (1 is upright). */
record JpegMarkers(int components, int orientation) {
  private static final int UPRIGHT = 1;
  private static final int LAST_ORIENTATION = 8;
  private static final int ORIENTATION_TAG = 0x112;
  private static final byte[] EXIF = "Exif\0\0".getBytes(StandardCharsets.US_ASCII);

  /** Reads the markers from the file's beginning up to those of the frame. */
  static JpegMarkers read(ImageInputStream in) throws IOException {
    int orientation = UPRIGHT;
    in.seek(2);
    while (true) {
      int marker = in.read();
      while (marker == 0xff) {
        marker = in.read();
      }
      int length = marker < 0 ? 0 : in.readUnsignedShort() - 2;
      if (length < 0 || marker <= 0) {
        throw new PictureException("the JPEG is damaged");
      }
      byte[] segment = new byte[length];
      in.readFully(segment);
      if (marker == 0xe1 && startsWithExif(segment)) {
        orientation = orientation(segment);
      } else if (marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xcc) {
        return new JpegMarkers(length > 5 ? segment[5] : 0, orientation);
      }
    }
  }

  private static boolean startsWithExif(byte[] segment) {
    return segment.length > EXIF.length
        && java.util.Arrays.equals(segment, 0, EXIF.length, EXIF, 0, EXIF.length);
  }

  /** Finds the tag in the first directory; without one the picture is upright. */
  private static int orientation(byte[] segment) {
    try {
      ByteBuffer exif = ByteBuffer.wrap(segment, EXIF.length, segment.length - EXIF.length).slice();
      exif.order(exif.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
      exif.position(exif.getInt(4));
      for (int entries = exif.getShort(); entries > 0; entries--) {
        int tag = Short.toUnsignedInt(exif.getShort());
        int value = exif.getShort(exif.position() + 6);
        if (tag == ORIENTATION_TAG) {
          return value > UPRIGHT && value <= LAST_ORIENTATION ? value : UPRIGHT;
        }
        exif.position(exif.position() + 10);
      }
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return UPRIGHT;
    }
    return UPRIGHT;
  }
}
