package io.intarsia.command.other;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.FileArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

public final class PictureCommand extends Subcommand {
  private static final List<String> PERCENTAGES = List.of("10", "25", "50", "100");
  private static final String SAMPLES = ".samples";
  private static final String ANSWER = ".answer";

  private final Argument<Step> stepArgument =
      parameter("keygen|sense|solve|recover", Step.class, "The step to perform.");
  private final Argument<Path> file =
      parameter(
          "FILE",
          Path.class,
          "For 'keygen', the key file to create. For 'sense', the photo. For 'solve' and 'recover', the samples file.");
  private final Argument<Path> answer =
      optionalParameter(
          "ANSWER",
          FileArguments::path,
          "For 'recover': the output of 'solve'. Without ANSWER, 'recover' performs the 'solve' step itself.");
  private final Argument<Path> key =
      option(
          "--key",
          "KEY",
          Path.class,
          "For 'sense' and 'recover': the key file created by 'keygen'.");
  private final Argument<Integer> samples =
      option(
          described(
                  "--samples",
                  "PERCENT",
                  "For 'sense': how much of the photo's data to keep, in percent (10, 25, 50 or 100). Required.")
              .converters(PictureCommand::percentage)
              .completionCandidates(PERCENTAGES));
  private final Argument<Path> output =
      option(
          OptionSpec.builder("-o", "--output")
              .arity("1")
              .type(Path.class)
              .paramLabel("FILE")
              .description(
                  "The output file. For 'recover', you must specify a .png or .jpg file. By default, 'sense' writes"
                      + " PHOTO.samples and 'solve' writes PHOTO.answer, where PHOTO is the photo's file name."));

  enum Step {
    keygen,
    sense,
    solve,
    recover
  }

  public PictureCommand(Intarsia program) {
    super(
        program,
        "Compress and encrypt a PNG or JPEG photo (a research feature).",
        "This command works on photos (PNG or JPEG), not on disk images. A photo can be reduced to a small set of"
            + " measurements, called samples. Reconstructing the photo takes a lot of computation, which an untrusted"
            + " server can do for you. There are four steps. 'keygen' creates a key. 'sense' uses the key to turn a"
            + " photo into scrambled samples. 'solve' runs on the server, without the key, and computes a scrambled"
            + " answer from the samples. 'recover' verifies that answer, unscrambles it with the key, and writes the"
            + " photo.",
        "If you only need to keep a photo secret, encrypt a JPEG instead: you get a smaller file and better quality.");
    examples(
        "intarsia picture keygen my.key",
        "intarsia picture sense photo.jpg --key my.key --samples 25",
        "intarsia picture solve photo.jpg.samples",
        "intarsia picture recover photo.jpg.samples photo.jpg.answer --key my.key -o back.png");
  }

  private static Integer percentage(String text) {
    if (!PERCENTAGES.contains(text)) {
      throw new TypeConversionException(
          "invalid percentage '" + text + "': expected 10, 25, 50 or 100");
    }
    return Integer.valueOf(text);
  }

  @Override
  public Integer call() throws IOException {
    check();
    PictureSteps steps = new PictureSteps(program);
    Path from = file.get();
    switch (stepArgument.get()) {
      case keygen -> steps.makeKey(from);
      case sense ->
          steps.sense(from, key.get(), samples.get(), distinct(output.orElse(samplesFile(from))));
      case solve -> steps.solve(from, distinct(output.orElse(answerFile(from))));
      case recover -> steps.recover(from, answer.orNull(), key.get(), distinct(output.get()));
    }
    return ExitStatus.DONE;
  }

  private Path distinct(Path target) throws IOException {
    for (Argument<Path> input : List.of(file, answer, key)) {
      FileArguments.requireDistinct(target, input.orNull());
    }
    return target;
  }

  private static Path samplesFile(Path picture) {
    return picture.resolveSibling(picture.getFileName() + SAMPLES);
  }

  private static Path answerFile(Path samples) {
    String name = String.valueOf(samples.getFileName());
    int end = name.endsWith(SAMPLES) ? name.length() - SAMPLES.length() : name.length();
    return samples.resolveSibling(name.substring(0, end) + ANSWER);
  }

  /** Rejects missing arguments, and arguments that do not apply to this step. */
  private void check() {
    Step step = stepArgument.get();
    boolean needsKey = step == Step.sense || step == Step.recover;
    require("--key KEY", key, needsKey, needsKey);
    require("--samples 10, 25, 50 or 100", samples, step == Step.sense, step == Step.sense);
    require("-o PICTURE.png or .jpg", output, step == Step.recover, step != Step.keygen);
    require("an ANSWER", answer, false, step == Step.recover);
  }

  private void require(String description, Argument<?> argument, boolean needed, boolean allowed) {
    if (argument.isAbsent() ? needed : !allowed) {
      String verb = needed ? " requires " : " does not accept ";
      String noun =
          needed ? description : description.replaceFirst("^an ", "").replaceFirst(" .*", "");
      throw program.wrongUsage("'picture " + stepArgument.get() + "'" + verb + noun);
    }
  }
}
