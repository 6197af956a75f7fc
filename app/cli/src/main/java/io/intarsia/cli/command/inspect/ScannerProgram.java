package io.intarsia.cli.command.inspect;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.scan.ContentScanner;
import io.intarsia.packages.files.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An external scanner, which receives file names as additional arguments. Each output line that
 * contains one of the names is a finding for that file. As with ClamAV, {@code OK} means that the
 * file is clean, and a trailing {@code ERROR} means that it could not be scanned. The exit status
 * must be 0, or 1 if something was found.
 *
 * @param name the shell command
 * @param rules the version of the scanner's rules
 */
record ScannerProgram(String name, String rules) implements ContentScanner {
  private static final int FOUND = 1;
  private static final int MAX_FINDING = 4000;

  /** Prefix of the stored result for a line such as {@code /tmp/1-x: Can't open file ERROR}. */
  private static final String FAILED = "the scanner says: ";

  private static final Pattern ERROR = Pattern.compile("^: .* ERROR\\s*$");

  @Override
  public Map<Path, String> scan(List<Path> files) throws IOException {
    List<String> words = new ArrayList<>(List.of("sh", "-c", name + " \"$@\"", "sh"));
    files.forEach(file -> words.add(file.toString()));
    Process process = Programs.start(ProgramInput.none(new ProcessBuilder(words)));
    FutureTask<String> errors = new FutureTask<>(() -> lastError(process));
    Thread.ofPlatform().daemon().start(errors);
    try {
      Map<Path, String> found = read(process, new HashSet<>(files));
      int status = process.waitFor();
      if (status > FOUND || (status == FOUND && found.isEmpty())) {
        throw new LibraryException(failure(status, errors));
      }
      return found;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the scan was interrupted");
    } finally {
      process.destroy();
    }
  }

  @Override
  public boolean isFailure(String finding) {
    return finding.startsWith(FAILED);
  }

  private static Map<Path, String> read(Process process, Set<Path> files) throws IOException {
    Map<Path, String> found = new HashMap<>();
    String directory = String.valueOf(files.iterator().next().getParent());
    Pattern name = Pattern.compile(Pattern.quote(directory) + "/[0-9]+-[A-Za-z0-9._+-]*");
    try (BufferedReader lines = ProgramOutput.lines(process)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher match = name.matcher(line);
        Path file = match.find() ? Path.of(match.group()) : null;
        if (file != null && files.contains(file)) {
          String rest = match.replaceFirst("");
          String output = TextFile.value(rest.replaceFirst("^\\s*:?\\s*", ""));
          if (ERROR.matcher(rest).matches()) {
            found.putIfAbsent(file, FAILED + output);
          } else if (!output.equals("OK") && found.getOrDefault(file, "").length() < MAX_FINDING) {
            found.merge(
                file,
                output.isEmpty() ? "found" : output,
                (a, b) -> a.startsWith(FAILED) ? b : a + "; " + b);
          }
        }
      }
    }
    return found;
  }

  private static String lastError(Process process) throws IOException {
    try (BufferedReader errors = ProgramOutput.errorLines(process)) {
      return errors.lines().filter(line -> !line.isBlank()).reduce("", (_, last) -> last);
    }
  }

  private String failure(int status, Future<String> errors) throws InterruptedException {
    String output;
    try {
      output = errors.get(10, TimeUnit.SECONDS); // a child that it has left may hold the pipe open
    } catch (ExecutionException | TimeoutException e) {
      output = "";
    }
    return "the scanner '"
        + name
        + "' exited with status "
        + status
        + (status == FOUND ? " but did not print the name of any affected file" : "")
        + (output.isEmpty() ? "" : ": " + TextFile.value(output));
  }
}
