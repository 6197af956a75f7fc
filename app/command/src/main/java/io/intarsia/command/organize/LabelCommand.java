package io.intarsia.command.organize;

import io.intarsia.catalog.ImageLabel;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.ImageText.LabelJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

public final class LabelCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();
  private final Argument<List<String>> assignments =
      furtherParameters("KEY=VALUE", "A label to set. To remove a label, give KEY= with no value.");

  private final List<ImageLabel> labels = new ArrayList<>();

  public LabelCommand(Intarsia program) {
    super(
        program,
        "Set or remove the labels of an image.",
        "Use 'list --label' to find images by label.");
    examples("intarsia label debian team=web stage=test", "intarsia label debian stage=");
  }

  @Override
  protected void check() {
    for (String assignment : assignments.get()) {
      int equals = assignment.indexOf('=');
      refuseIf(equals < 1, "invalid label '" + assignment + "': expected KEY=VALUE");
      String value = assignment.substring(equals + 1);
      labels.add(new ImageLabel(assignment.substring(0, equals), value.isEmpty() ? null : value));
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    library.label(name.get(), labels);
    printIfJson(() -> LabelsJson.of(library.image(name.get())));
    return ExitStatus.DONE;
  }

  record LabelsJson(String image, List<LabelJson> labels) {
    static LabelsJson of(ImageSummary image) {
      return new LabelsJson(image.name(), LabelJson.of(image.details()));
    }
  }
}
