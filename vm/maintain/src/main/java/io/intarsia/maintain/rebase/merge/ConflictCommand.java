package io.intarsia.maintain.rebase.merge;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves conflicts with a command that takes the arguments of {@code git merge-file}: the image's
 * file (which receives the result), the common one and that of the new base.
 */
public record ConflictCommand(String command, ThreeTrees trees) {
  /** Applies the command to the plan; files on which it fails remain conflicts. */
  public MergePlan resolve(MergePlan plan) throws IOException {
    List<Change> changes = new ArrayList<>(plan.changes());
    List<PathConflict> conflicts = new ArrayList<>();
    for (PathConflict conflict : plan.conflicts()) {
      Change merged = conflict.records().isEmpty() ? merge(conflict.path()) : null;
      conflicts.add(
          merged == null
              ? conflict
              : new PathConflict(conflict.path(), conflict.records(), Conflict.Resolution.COMMAND));
      if (merged != null) {
        changes.add(merged);
      }
    }
    return new MergePlan(plan.removals(), changes, conflicts);
  }

  private @Nullable Change merge(String path) throws IOException {
    DirectoryEntry our = trees.ourFiles().stored(path);
    DirectoryEntry their = trees.theirFiles().stored(path);
    if (our == null
        || their == null
        || our.type() != FileType.FILE
        || their.type() != FileType.FILE) {
      return null;
    }
    Path directory = Files.createTempDirectory("intarsia-rebase");
    Path result = directory.resolve("ours");
    Path common = directory.resolve("common");
    Path other = directory.resolve("theirs");
    try {
      Files.write(result, SystemFiles.bytes(trees.ourFiles().read(path)));
      Files.write(common, SystemFiles.bytes(trees.commonFiles().read(path)));
      Files.write(other, SystemFiles.bytes(trees.theirFiles().read(path)));
      return run(path, List.of(result, common, other)) == 0
          ? new Change.Write(path, our, SystemFiles.text(Files.readAllBytes(result)))
          : null;
    } finally {
      for (Path file : List.of(result, common, other, directory)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private int run(String path, List<Path> files) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("sh", "-c", command + " \"$@\" >&2", "sh"));
    files.forEach(file -> arguments.add(file.toString()));
    ProcessBuilder builder =
        ProgramOutput.inherited(ProgramInput.ifTerminal(new ProcessBuilder(arguments)));
    builder
        .environment()
        .put("INTARSIA_PATH", new String(SystemFiles.bytes(path), StandardCharsets.UTF_8));
    Process process = Programs.start(builder);
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly().onExit().join();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was interrupted");
    }
  }
}
