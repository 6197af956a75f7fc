package io.intarsia.command.inspect;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.ResultLimit;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.report.CompareJson.PathJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ListedFile;
import io.intarsia.remote.protocol.RemoteDamageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

public final class ExtractCommand extends LibraryCommand {
  private static final String ARCHIVE = "-";

  private final Argument<PathReference> path = pathParameter();

  private final Argument<List<String>> others =
      furtherParameters(
          "DIR", "The destination directory, or - to write a tar archive to standard output.");

  private final Argument<Boolean> toFile =
      flag(
          "--to-file",
          "Extract a single file, and use DIR as its new path. An existing file is replaced.");

  private final Argument<Boolean> download =
      flag(
          OptionSpec.builder("--download")
              .hidden(true)
              .description(
                  "Serve one URL-encoded path once on the Unix socket DIR, for the Cockpit page."));

  private final Set<String> warnings = new HashSet<>();

  public ExtractCommand(Intarsia program) {
    super(
        program,
        "Copy files and directories out of a version.",
        "Directories are copied recursively, and paths may contain the wildcards *, ? and"
            + " [...]. Ownership, device files and attributes are preserved as far as your"
            + " privileges allow. Nothing is written outside DIR.",
        "Files that cannot be extracted are reported and skipped; placeholders and missing mounts"
            + " are named first. The exit status is 1 if a file could not be written, 3 if a file"
            + " is damaged in the store, and 5 if a partition or mount was left out.");
    withoutOtherStoreWarning();
    synopsis("NAME[@V]:[PART:]/path... DIR");
    examples(
        "intarsia extract debian:/etc /tmp/etc-of-debian",
        "intarsia extract debian@1:/var/log/syslog .",
        "intarsia extract debian:/etc/fstab --to-file fstab.old",
        "intarsia extract 'debian:/var/log/*.log' debian:/etc/fstab logs",
        "intarsia extract debian:/home - | ssh host tar -xp");
  }

  private String directory() {
    return others.get().getLast();
  }

  @Override
  protected void check() {
    refuseIf(
        directory().equals(ARCHIVE) && program.json(),
        "--json cannot be used when the archive is written to standard output; specify a"
            + " directory");
    refuseIf(directory().contains(":/"), "the last argument must be the destination directory");
    refuseIf(
        toFile.get() && directory().equals(ARCHIVE),
        "--to-file needs a file name; use 'intarsia cat' to write a file to standard output");
    refuseIf(
        download.get() && (others.get().size() > 1 || toFile.get()),
        "--download takes one path and a socket");
    paths();
  }

  /** The paths before wildcard expansion. */
  private List<PathReference> paths() {
    List<PathReference> paths = new ArrayList<>(List.of(path.get()));
    for (String other : others.get().subList(0, others.get().size() - 1)) {
      try {
        paths.add(Converters.imagePath(other));
      } catch (TypeConversionException e) {
        throw program.wrongUsage(String.valueOf(e.getMessage()));
      }
    }
    return paths;
  }

  private ExtractResult extract(LibraryServices library) throws IOException {
    UnexaminedParts unexamined = unexamined(library);
    for (PathReference each : paths()) {
      unexamined.of(each);
    }
    unexamined.asGaps(Question.TREE).withoutMounts().warn();
    List<PathReference> expanded = new ArrayList<>();
    for (PathReference each : paths()) {
      expanded.addAll(library.expand(each));
    }
    if (directory().equals(ARCHIVE)) {
      if (!program.isRunByServer()) {
        announce(library, expanded);
      }
      return library.extractTar(expanded, program.streams().out(), program.progress());
    }
    if (toFile.get()) {
      return extractFile(library, expanded, outputFile(directory()));
    }
    Path directory = FileArguments.path(directory());
    announce(library, expanded);
    ExtractResult result = new ExtractResult(List.of(), 0, List.of(), 0);
    boolean isNew = !Files.exists(directory);
    for (PathReference each : expanded) {
      result = result.and(library.extract(each, directory, program.progress()));
    }
    if (isNew && expanded.size() == 1 && directory().matches(".*[^/]\\.\\w+")) {
      explainDirectory(directory);
    }
    return result;
  }

  /** Says what will be missing, and how large an archive will be. */
  private void announce(LibraryServices library, List<PathReference> paths) throws IOException {
    try {
      ExtractPreview preview = library.inspection().previewExtraction(paths, program.progress());
      preview.warnings().forEach(this::warnOnce);
      if (directory().equals(ARCHIVE)) {
        program.hint("writing an archive of " + SizeText.of(preview.archiveBytes()));
      }
    } catch (DamagedVersionException | RemoteDamageException e) {
      DebugLog.ignored("cannot preview the extraction", e); // it saves what precedes the damage
    }
  }

  private void warnOnce(String warning) {
    if (warnings.add(warning)) {
      program.note(warning);
    }
  }

  /** Extracts into a directory beside the file, so that a rename keeps the metadata. */
  private ExtractResult extractFile(LibraryServices library, List<PathReference> paths, Path file)
      throws IOException {
    if (paths.size() > 1 || describe(library, paths.getFirst()).type() == FileType.DIRECTORY) {
      throw new LibraryException("--to-file takes a single file, not several or a directory");
    }
    // A rename would also replace a device, such as /dev/stdout.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new LibraryException("cannot replace '" + directory() + "': it is not a regular file");
    }
    Path staging = Files.createTempDirectory(file.toAbsolutePath().getParent(), ".intarsia-");
    try {
      ExtractResult result = library.extract(paths.getFirst(), staging, program.progress());
      if (result.missing() == 0 && result.damaged().isEmpty()) {
        for (Path extracted : entries(staging)) {
          Files.move(extracted, file, StandardCopyOption.ATOMIC_MOVE);
        }
      }
      return result;
    } finally {
      for (Path leftover : entries(staging)) {
        Files.delete(leftover);
      }
      Files.delete(staging);
    }
  }

  /** Lists at most two entries, which is enough to tell one from several. */
  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.limit(2).toList();
    }
  }

  /** A destination with an extension was probably meant as the name of the file. */
  private void explainDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory) && Files.isReadable(directory)) {
      List<Path> files = entries(directory);
      if (files.size() == 1 && Files.isRegularFile(files.getFirst(), LinkOption.NOFOLLOW_LINKS)) {
        program.hint(
            "extracted to "
                + MessageLine.printable(files.getFirst().toString())
                + "; to save a file under another name, add --to-file");
      }
    }
  }

  /** Sends a file as it is, or a directory as an archive that lacks only what was announced. */
  private int download(LibraryServices library) throws IOException {
    PathReference source = EncodedPaths.decode(path.get());
    unexamined(library).of(source).withoutMounts().withoutAbsentData().warn();
    ListedFile file = describe(library, source);
    ExtractPreview preview =
        library.inspection().previewExtraction(List.of(source), Progress.none());
    if (preview.refusal() != null) {
      throw new LibraryException(preview.refusal());
    }
    preview.warnings().forEach(this::warnOnce);
    long totalBytes = file.type() == FileType.DIRECTORY ? preview.archiveBytes() : file.size();
    try (SocketDownload out =
        SocketDownload.accept(FileArguments.path(directory()), program.progress(), totalBytes)) {
      if (file.type() == FileType.DIRECTORY) {
        requireUndamaged(library.extractTar(List.of(source), out, Progress.none()));
      } else {
        library.cat(source, out);
      }
      out.complete();
    }
    return ExitStatus.DONE;
  }

  private void requireUndamaged(ExtractResult result) throws LibraryException {
    noteDamagedFiles(result);
    if (!result.damaged().isEmpty()) {
      throw new LibraryException(
          "some files could not be read, so the download was aborted; download the others"
              + " separately, or copy them with 'intarsia extract'");
    }
  }

  private static ListedFile describe(LibraryServices library, PathReference path)
      throws IOException {
    List<ListedFile> files = new ArrayList<>();
    ResultLimit.run(
        1,
        limit ->
            library.ls(
                path,
                false,
                file -> {
                  files.add(file);
                  limit.count();
                }));
    return files.getFirst();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (download.get()) {
      return download(library);
    }
    ExtractResult result = extract(library);
    result.notKept().forEach(notKept -> warnOnce(notKept.toString()));
    printIfJson(() -> ExtractJson.of(paths(), directory(), result));
    if (!result.damaged().isEmpty()) {
      noteDamage(result);
      return ExitStatus.DAMAGE_FOUND;
    }
    // The server has named these files in its headers, and an error would cut off the archive.
    if (result.missing() > 0 && !program.isRunByServer()) {
      throw new LibraryException(
          Counts.text(result.missing(), "file", "files")
              + " could not be extracted to '"
              + directory()
              + "' (see above); everything else was extracted");
    }
    return ExitStatus.DONE;
  }

  private void noteDamagedFiles(ExtractResult result) {
    for (byte[] damaged : result.damaged()) {
      program.note("damaged: " + new String(damaged, StandardCharsets.UTF_8));
    }
  }

  private void noteDamage(ExtractResult result) {
    noteDamagedFiles(result);
    long count = result.damaged().size() + result.damagedLeftOut();
    program.note(
        Counts.text(count, "file is", "files are")
            + " damaged in the store and missing from '"
            + directory()
            + "'; everything else was extracted. Run 'intarsia verify' for details");
  }

  /// @param path the first requested path
  /// @param paths all requested paths
  /// @param directory the destination
  /// @param missing files that could not be written; if there are any, the exit status is 1
  /// @param damaged files skipped because of data loss, and directories that may be incomplete; if
  ///   there are any, the exit status is 3
  /// @param damagedLeftOut entries omitted beyond the limit of 500,000
  record ExtractJson(
      byte[] path,
      List<PathJson> paths,
      String directory,
      List<NotKeptJson> notKept,
      long missing,
      List<DamagedFileJson> damaged,
      long damagedLeftOut) {
    static ExtractJson of(List<PathReference> paths, String directory, ExtractResult result) {
      return new ExtractJson(
          paths.getFirst().path(),
          paths.stream().map(each -> new PathJson(each.path())).toList(),
          directory,
          result.notKept().stream()
              .map(each -> new NotKeptJson(each.what(), each.files(), each.first()))
              .toList(),
          result.missing(),
          result.damaged().stream().map(DamagedFileJson::new).toList(),
          result.damagedLeftOut());
    }
  }

  /// @param path the first affected file
  private record NotKeptJson(String what, long files, byte[] path) {}

  private record DamagedFileJson(byte[] path) {}
}
