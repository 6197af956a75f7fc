package io.intarsia.boot.qemu;

import io.intarsia.bytes.process.Programs;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A private directory for the sockets and keys of one VM. It is deleted even if this process is
 * killed: a reaper process in its own session reads paths from a pipe, and deletes them at end of
 * file.
 */
public final class ScratchDirectory implements AutoCloseable {
  /** Leaves room for the names below it in a socket's address, which has 107 bytes. */
  private static final int MAX_PARENT_BYTES = 50;

  /** The lock keeps systemd-tmpfiles from deleting the keys of a VM that runs for weeks. */
  private static final String REAPER = "exec 9<\"$1\"; flock -s 9; exec xargs -0 rm -rf --";

  private final Path directory;
  private final Process reaper;

  private ScratchDirectory(Path directory, Process reaper) {
    this.directory = directory;
    this.reaper = reaper;
  }

  public static ScratchDirectory create() throws IOException {
    HostPackage.UTIL_LINUX.require("setsid");
    HostPackage.FINDUTILS.require("xargs");
    Path directory = Files.createTempDirectory(parent(), "intarsia-vm-");
    try {
      Process reaper =
          Programs.start(
              new ProcessBuilder(
                      "setsid", "sh", "-c", REAPER, "intarsia-reaper", directory.toString())
                  .redirectOutput(Redirect.DISCARD)
                  .redirectError(Redirect.DISCARD));
      ScratchDirectory scratch = new ScratchDirectory(directory, reaper);
      scratch.deleteIfKilled(directory);
      return scratch;
    } catch (IOException e) {
      Files.deleteIfExists(directory);
      throw e;
    }
  }

  private static Path parent() {
    for (String variable : List.of("XDG_RUNTIME_DIR", "TMPDIR")) {
      String value = Objects.requireNonNullElse(System.getenv(variable), "");
      if (value.startsWith("/")
          && value.getBytes(StandardCharsets.UTF_8).length <= MAX_PARENT_BYTES
          && Files.isWritable(Path.of(value))) {
        return Path.of(value);
      }
    }
    return Path.of("/tmp");
  }

  public void deleteIfKilled(Path path) throws IOException {
    reaper.getOutputStream().write((path.toAbsolutePath() + "\0").getBytes(StandardCharsets.UTF_8));
    reaper.getOutputStream().flush();
  }

  public Path path() {
    return directory;
  }

  public Path resolve(String name) {
    return directory.resolve(name);
  }

  /** Prepares a program to run in this directory, so that its options need no quoted paths. */
  public ProcessBuilder program(List<String> command) {
    return new ProcessBuilder(command).directory(directory.toFile());
  }

  public void write(String name, String text) throws IOException {
    write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  public void write(String name, byte[] bytes) throws IOException {
    Path file = resolve(name);
    Files.write(file, bytes);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  /** Writes a NoCloud seed for a new instance. User data overrides vendor data. */
  public void writeSeed(
      byte @Nullable [] userData, String vendorData, Map<String, String> otherFiles)
      throws IOException {
    writeSeed(String.valueOf(directory.getFileName()), userData, vendorData, otherFiles);
  }

  /** The same for a given instance, which cloud-init sets up only on its first boot. */
  public void writeSeed(
      String instanceId,
      byte @Nullable [] userData,
      String vendorData,
      Map<String, String> otherFiles)
      throws IOException {
    Map<String, String> texts = new HashMap<>(otherFiles);
    texts.put("meta-data", "instance-id: " + instanceId + "\n");
    texts.put("vendor-data", vendorData);
    Map<String, byte[]> files = new TreeMap<>();
    texts.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
    files.put("user-data", userData == null ? new byte[0] : userData);
    write(Launch.SEED, SeedDisk.of(files));
  }

  @Override
  public void close() throws IOException {
    try {
      HostProgram.run(List.of("rm", "-rf", "--", directory.toString()));
    } finally {
      // The other registered paths may by now belong to another process.
      reaper.toHandle().destroyForcibly();
      reaper.onExit().join();
    }
  }
}
