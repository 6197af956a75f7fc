package io.intarsia.command.inspect;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.ResultLimit;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.FileReport;
import io.intarsia.command.report.FileReport.FileJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.FileVisitor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

public final class LsCommand extends LibraryCommand {
  private final Argument<Boolean> recursive = flag("-R", "List subdirectories recursively.");
  private final Argument<PathReference> path =
      parameter(
          "NAME[@V]:[PART:]/path",
          text ->
              Converters.imagePath(
                  text.matches("[^:/]+:?") ? text.replaceFirst(":?$", ":/") : text),
          "A path in a version. Give only NAME[@V] to list the root directory. PART is a partition"
              + " or volume from 'intarsia show', such as p1; the default is the root file"
              + " system.");
  private final Argument<Integer> maxResults = option(ResultLimit.option());
  private final Argument<Boolean> isEncoded = flag(EncodedPaths.option());

  public LsCommand(Intarsia program) {
    super(program, "List files in a version.");
    withoutOtherStoreWarning();
    flag("-l", "Ignored: the long format is always used.");
    flag("-a", "Ignored: hidden files are always listed.");
    examples(
        "intarsia ls debian:/etc",
        "intarsia ls -R debian@1:/usr/bin",
        "intarsia --json ls -R debian:p1:/");
  }

  private PathReference path() throws IOException {
    return isEncoded.get() ? EncodedPaths.decode(path.get()) : path.get();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    UnexaminedParts unexamined =
        unexamined(library)
            .of(path())
            .asGaps(recursive.get() ? Question.TREE : Question.ENTRIES)
            .warn();
    List<Unexamined> warned = unexamined.all();
    List<Unexamined> unreported = new ArrayList<>(warned);
    printStream(
        out ->
            list(
                library,
                warned,
                file -> {
                  out.accept(FileJson.of(file, unexamined.keys(unreported)));
                  unreported.clear();
                }),
        text -> list(library, warned, file -> FileReport.text(text, file)));
    return ExitStatus.DONE;
  }

  /** Warns about each listed directory whose mounted files are not shown. */
  private void list(LibraryServices library, List<Unexamined> warned, FileVisitor output)
      throws IOException {
    boolean[] isFirst = {true};
    ResultLimit.run(
        maxResults.orNull(),
        limit ->
            library.ls(
                path(),
                recursive.get(),
                file -> {
                  String problem = file.mountProblem();
                  if (problem != null
                      && (isFirst[0] || recursive.get())
                      && warned.stream().noneMatch(part -> part.repeats(problem))) {
                    program.note("files may be missing: " + problem);
                  }
                  isFirst[0] = false;
                  output.file(file);
                  limit.count();
                }));
  }
}
