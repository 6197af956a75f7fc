package io.intarsia.maintain.edit;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.fuse.kernel.ForeignProgram;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A host command that takes disk files. An argument {@code {}} or {@code --OPTION={}} is repeated
 * for each disk; braces anywhere else, as in a script, are left alone.
 */
public final class DiskCommand {
  private static final String BRACES = "{}";
  private static final Pattern PLACEHOLDER = Pattern.compile("([\\w-]+=)?\\{}");

  private DiskCommand() {}

  public static boolean hasPlaceholder(List<String> command) {
    return command.stream().skip(1).anyMatch(PLACEHOLDER.asMatchPredicate());
  }

  /**
   * Returns the exit status; {@code redirectsOutput} redirects standard output to standard error.
   */
  static int run(List<String> command, List<Path> disks, boolean redirectsOutput)
      throws IOException {
    List<String> words = new ArrayList<>();
    if (redirectsOutput) {
      words.addAll(List.of("sh", "-c", "exec \"$@\" >&2", "sh"));
    }
    words.addAll(List.of("setpriv", "--pdeathsig", "TERM", "--")); // if this process is killed
    for (String word : command) {
      if (PLACEHOLDER.matcher(word).matches()) {
        disks.forEach(disk -> words.add(word.replace(BRACES, disk.toString())));
      } else {
        words.add(word);
      }
    }
    ProcessBuilder builder =
        ProgramOutput.inherited(ProgramInput.inherited(new ProcessBuilder(words)));
    ForeignProgram.restoreEnvironment(builder.environment());
    builder.environment().keySet().removeIf(name -> name.startsWith("INTARSIA_"));
    // Through libvirt, libguestfs would run QEMU as a user who cannot open the files.
    builder.environment().putIfAbsent("LIBGUESTFS_BACKEND", "direct");
    try {
      return ForeignProgram.runGracefully(builder);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while running the command");
    }
  }
}
