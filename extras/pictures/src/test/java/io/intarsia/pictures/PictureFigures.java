package io.intarsia.pictures;

import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;

/**
 * Prints the figures of benchmarks/results/pictures.md: {@code PictureFigures PHOTOGRAPH...}. The
 * photographs are first scaled to half size, which removes most of their compression artifacts.
 * Times are single-threaded CPU time, the median of three runs.
 */
final class PictureFigures {
  private static final int[] SHARES = {10, 25, 50, 100};
  private static final int RUNS = 3;
  private static final int STEPS = 7;
  private static final int COLUMNS = 6;

  private final Owner owner;
  private final double[][] sums = new double[SHARES.length][COLUMNS];

  private PictureFigures(Owner owner) {
    this.owner = owner;
  }

  /** The arguments are picture files. */
  public static void main(String[] args) throws IOException {
    Path directory = Files.createTempDirectory("figures");
    Path key = directory.resolve("key");
    PictureFigures figures = new PictureFigures(new Owner(PictureKey.create(key)));
    Files.delete(key);
    Files.delete(directory);
    System.out.println(
        "samples, bytes in percent of pixels, dB, JPEG dB, owner, server, user s/MP");
    for (String name : args) {
      System.out.println(Path.of(name).getFileName());
      figures.measure(halved(ImageIO.read(Path.of(name).toFile())));
    }
    System.out.println("mean");
    for (int i = 0; i < SHARES.length; i++) {
      for (int column = 0; column < COLUMNS; column++) {
        figures.sums[i][column] /= args.length;
      }
      print(SHARES[i], figures.sums[i]);
    }
  }

  private static BufferedImage halved(BufferedImage image) {
    int width = image.getWidth() / 2;
    int height = image.getHeight() / 2;
    BufferedImage half = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
    var graphics = half.createGraphics();
    graphics.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
    graphics.drawImage(image, 0, 0, width, height, null);
    graphics.dispose();
    return half;
  }

  private static Picture picture(byte[] file) throws IOException {
    Path path = Files.createTempFile("figures", ".picture");
    try {
      return PictureReader.read(Files.write(path, file));
    } finally {
      Files.delete(path);
    }
  }

  private void measure(BufferedImage image) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(image, "png", png);
    Picture picture = picture(png.toByteArray());
    double pixels = (double) picture.width() * picture.height();
    for (int i = 0; i < SHARES.length; i++) {
      double[] row = new double[COLUMNS];
      long[][] nanos = new long[3][RUNS];
      byte[] samples = {};
      for (int run = 0; run < RUNS; run++) {
        long begin = cpuNanos();
        samples = owner.sense(picture, SHARES[i]).file();
        long sensed = cpuNanos();
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        Solver.solve(new ByteArrayInputStream(samples), answer);
        long solved = cpuNanos();
        Picture result =
            owner.recover(
                new ByteArrayInputStream(samples), new ByteArrayInputStream(answer.toByteArray()));
        long recovered = cpuNanos();
        row[1] = decibels(picture, result);
        nanos[0][run] = sensed - begin;
        nanos[1][run] = solved - sensed;
        nanos[2][run] = recovered - solved;
      }
      for (int step = 0; step < nanos.length; step++) {
        Arrays.sort(nanos[step]);
        row[3 + step] = nanos[step][RUNS / 2] / 1000.0 / pixels;
      }
      row[0] = 100 * samples.length / pixels;
      row[2] = decibels(picture, picture(jpeg(image, samples.length)));
      for (int column = 0; column < COLUMNS; column++) {
        sums[i][column] += row[column];
      }
      print(SHARES[i], row);
    }
  }

  /** The highest-quality JPEG that fits in {@code maxBytes}. */
  private static byte[] jpeg(BufferedImage image, int maxBytes) throws IOException {
    byte[] best = {};
    float quality = 0;
    float stride = 0.5f;
    for (int step = 0; step < STEPS; step++) {
      byte[] candidate = jpeg(image, quality + stride);
      if (candidate.length <= maxBytes || best.length == 0) {
        best = candidate;
      }
      quality += candidate.length <= maxBytes ? stride : 0;
      stride /= 2;
    }
    return best;
  }

  private static byte[] jpeg(BufferedImage image, float quality) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
    ImageWriteParam parameters = writer.getDefaultWriteParam();
    parameters.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
    parameters.setCompressionQuality(quality);
    try (var file = ImageIO.createImageOutputStream(out)) {
      writer.setOutput(file);
      writer.write(null, new IIOImage(image, null, null), parameters);
    }
    writer.dispose();
    return out.toByteArray();
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static void print(int samples, double[] row) {
    System.out.printf(
        "%4d %%  %5.1f %%  %.1f dB  %.1f dB  %.2f  %.2f  %.2f%n",
        samples, row[0], row[1], row[2], row[3], row[4], row[5]);
  }

  /** PSNR of the luma plane. */
  static double decibels(Picture one, Picture other) {
    byte[] a = one.planes()[0];
    byte[] b = other.planes()[0];
    double error = 0;
    for (int i = 0; i < a.length; i++) {
      double difference = (a[i] & 0xff) - (b[i] & 0xff);
      error += difference * difference;
    }
    return 10 * Math.log10(255.0 * 255 * a.length / error);
  }
}
