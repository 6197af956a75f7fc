package io.intarsia.command.other;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.text.WrittenText;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkout.OutputGuard;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.pictures.Owner;
import io.intarsia.pictures.Picture;
import io.intarsia.pictures.PictureException;
import io.intarsia.pictures.PictureKey;
import io.intarsia.pictures.PictureReader;
import io.intarsia.pictures.PictureWriter;
import io.intarsia.pictures.Solver;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements the steps of {@code intarsia picture}. Each writes one file and reports it. */
final class PictureSteps {
  private static final double NANOS_PER_SECOND = 1e9;

  private final Intarsia program;
  private final long started = System.nanoTime();

  PictureSteps(Intarsia program) {
    this.program = program;
  }

  void makeKey(Path file) throws IOException {
    PictureKey.create(file);
    report(file, null, null);
  }

  void sense(Path file, Path key, int samples, Path output) throws IOException {
    Owner owner = new Owner(of(key, () -> PictureKey.of(WrittenText.read(key))));
    Picture picture = of(file, () -> PictureReader.read(file));
    Owner.Sensed sensed = owner.sense(picture, samples);
    write(output, out -> out.write(sensed.file()));
    report(output, picture, sensed.decibels());
  }

  void solve(Path file, Path output) throws IOException {
    of(
        file,
        () -> {
          try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            write(output, out -> Solver.solve(in, out));
          }
          return output;
        });
    report(output, null, null);
  }

  void recover(Path file, @Nullable Path answer, Path key, Path output) throws IOException {
    String format = PictureWriter.format(output.toString());
    if (format == null) {
      throw program.wrongUsage("the output file name must end in .png or .jpg");
    }
    Owner owner = new Owner(of(key, () -> PictureKey.of(WrittenText.read(key))));
    Picture picture;
    try (InputStream samples = Files.newInputStream(file);
        InputStream solved =
            answer == null ? null : new BufferedInputStream(Files.newInputStream(answer))) {
      picture = of(file, () -> owner.recover(samples, solved));
    }
    write(output, out -> PictureWriter.write(picture, format, out));
    report(output, picture, null);
  }

  /** Reads from a file, and prefixes any error with the file's name. */
  private static <T> T of(Path file, IoSupplier<T> source) throws IOException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    if (Files.isDirectory(file)) {
      throw new LibraryException(file + ": is a directory");
    }
    try {
      return source.get();
    } catch (PictureException e) {
      throw new LibraryException(file + ": " + e.getMessage(), e);
    }
  }

  /** Writes a file atomically. */
  private static void write(Path target, IoConsumer<OutputStream> sink) throws IOException {
    if (Files.exists(target) && !Files.isRegularFile(target)) {
      throw new LibraryException(target + ": exists and is not a regular file");
    }
    Path temporary =
        target.resolveSibling(
            "." + target.getFileName() + "." + Long.toHexString(System.nanoTime()) + ".tmp");
    temporary.toFile().deleteOnExit();
    AtomicFile.replace(
        target,
        temporary,
        _ -> {
          try (OutputStream out = new BufferedOutputStream(create(temporary, target))) {
            sink.accept(out);
          }
          OutputGuard.requireUnused(target);
        });
  }

  private static OutputStream create(Path temporary, Path target) throws IOException {
    try {
      return Files.newOutputStream(temporary);
    } catch (FileSystemException e) {
      throw UnwritableException.ofCreation(target.toString(), e);
    }
  }

  private void report(Path output, @Nullable Picture picture, @Nullable Double decibels)
      throws IOException {
    long bytes = Files.size(output);
    double seconds = (System.nanoTime() - started) / NANOS_PER_SECOND;
    if (program.json()) {
      try (JsonOutput json = program.output().jsonOutput()) {
        json.print(
            new PictureJson(
                output,
                bytes,
                Optional.ofNullable(picture).map(Picture::width),
                Optional.ofNullable(picture).map(Picture::height),
                Optional.ofNullable(decibels).map(Math::round),
                seconds));
      }
      return;
    }
    try (TextOutput text = program.output().report()) {
      text.print(output + ": " + Sizes.text(bytes));
      if (picture != null) {
        text.print(", " + picture.width() + "x" + picture.height() + " pixels");
      }
      if (decibels != null) {
        text.print(", " + Math.round(decibels) + " dB when recovered");
      }
      text.line(", " + Durations.text(seconds));
    }
  }

  /// @param width in pixels, for `sense` and `recover`
  /// @param height in pixels, for `sense` and `recover`
  /// @param decibels for `sense`: quality of the recovered picture (luminance PSNR)
  private record PictureJson(
      Path file,
      long bytes,
      Optional<Integer> width,
      Optional<Integer> height,
      Optional<Long> decibels,
      double seconds) {}
}
