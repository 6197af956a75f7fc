package io.intarsia.pictures;

import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The owner's part: senses pictures, and recovers them with what a server answers. Each sensing has
 * an id and keys of its own, which nobody can choose: a key used twice would give pictures away.
 */
public final class Owner {
  /** More than a file of samples can have. */
  private static final int MAX_BYTES = 1 << 26;

  private final PictureKey key;

  public Owner(PictureKey key) {
    this.key = key;
  }

  /**
   * A sensed picture.
   *
   * @param file the file of samples
   * @param decibels how near the recovered picture comes: PSNR of its brightness
   */
  public record Sensed(byte[] file, double decibels) {}

  /**
   * Senses a picture, and solves it once to know what a right answer is like.
   *
   * @param samples percent of the numbers to keep: 10, 25, 50 or 100
   */
  public Sensed sense(Picture picture, int samples) throws IOException {
    byte[] id = new byte[Header.ID_BYTES];
    new SecureRandom().nextBytes(id);
    Header header =
        new Header(
            samples,
            picture.planes().length,
            picture.width(),
            picture.height(),
            HexFormat.of().formatHex(id));
    return new Sensing(key, header).sense(picture);
  }

  /**
   * Recovers a picture.
   *
   * @param samples the file of samples
   * @param answer the server's, or null to solve it here
   * @throws PictureException if the key is another one, a file is damaged, or the answer false or
   *     for other samples
   */
  public Picture recover(InputStream samples, @Nullable InputStream answer) throws IOException {
    return new Recovery(key, samples.readNBytes(MAX_BYTES)).recover(answer);
  }
}
