package io.intarsia.maintain.backend.vm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.agent.AgentProgram;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.cpio.CpioArchiveEntry;
import org.apache.commons.compress.archivers.cpio.CpioArchiveOutputStream;
import org.apache.commons.compress.archivers.cpio.CpioConstants;

/**
 * The VM's only file system: BusyBox, Python, the agent and some kernel modules. It is written for
 * each VM, so it is never out of date.
 */
final class Initramfs {
  private static final Path AGENT = Path.of("/agent");
  private static final int MODE = 0755;

  private final CpioArchiveOutputStream archive;
  private final Set<Path> paths = new HashSet<>();

  private Initramfs(CpioArchiveOutputStream archive) {
    this.archive = archive;
  }

  /**
   * Writes the archive, and returns the paths in it.
   *
   * @param setup shell commands that run before the agent
   */
  static Set<Path> write(Path file, AgentProgram agent, List<Path> modules, String setup)
      throws IOException {
    try (var archive =
        new CpioArchiveOutputStream(
            new BufferedOutputStream(Files.newOutputStream(file), 1 << 16),
            CpioConstants.FORMAT_NEW,
            CpioConstants.BLOCK_SIZE,
            UTF_8.name())) {
      Initramfs initramfs = new Initramfs(archive);
      initramfs.addPrograms(agent);
      for (int i = 0; i < modules.size(); i++) {
        initramfs.add(Path.of("/modules/%03d.ko".formatted(i)), VmKernel.read(modules.get(i)), 0);
      }
      initramfs.addScripts(setup);
      return initramfs.paths;
    }
  }

  private void addScripts(String setup) throws IOException {
    try (InputStream init = Initramfs.class.getResourceAsStream("init.sh")) {
      add(Path.of("/init"), Objects.requireNonNull(init).readAllBytes(), 0);
    }
    String agent = String.join(" ", new AgentProgram(AGENT).command("--port", "\"$1\""));
    add(Path.of("/start"), (setup + "\nexec env -i " + agent + "\n").getBytes(UTF_8), 0);
  }

  private void addPrograms(AgentProgram agent) throws IOException {
    Path busybox = HostFiles.program("busybox", HostPackage.BUSYBOX);
    copy(busybox, Path.of("/busybox/busybox"));
    copy(AgentProgram.PYTHON, AgentProgram.PYTHON);
    List<Path> programs = new ArrayList<>(List.of(busybox, AgentProgram.PYTHON));
    for (Path file : filesOf(agent)) {
      boolean isOwn = file.startsWith(agent.directory());
      copy(file, isOwn ? AGENT.resolve(agent.directory().relativize(file)) : file);
      if (file.toString().endsWith(".so")) {
        programs.add(file);
      }
    }
    for (Path library : HostFiles.libraries(programs)) {
      copy(library, library);
    }
  }

  /** The Python modules that the agent loads, with their compiled forms. */
  private static List<Path> filesOf(AgentProgram agent) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "-i"));
    command.addAll(agent.command("--files"));
    return HostProgram.run(command).lines().map(Path::of).toList();
  }

  /** Keeps the time, by which Python decides whether a compiled module is current. */
  private void copy(Path source, Path path) throws IOException {
    if (!paths.contains(path)) {
      long seconds = Files.getLastModifiedTime(source).to(TimeUnit.SECONDS);
      add(path, Files.readAllBytes(source), seconds);
    }
  }

  private void add(Path path, byte[] content, long modifiedSeconds) throws IOException {
    put(path, CpioConstants.C_ISREG, content, modifiedSeconds);
  }

  private void put(Path path, int type, byte[] content, long modifiedSeconds) throws IOException {
    Path parent = path.getParent();
    if (parent != null && parent.getNameCount() > 0 && !paths.contains(parent)) {
      put(parent, CpioConstants.C_ISDIR, new byte[0], 0);
    }
    paths.add(path);
    CpioArchiveEntry entry = new CpioArchiveEntry(path.toString().substring(1), content.length);
    entry.setMode(type | MODE);
    entry.setTime(modifiedSeconds);
    entry.setNumberOfLinks(1);
    archive.putArchiveEntry(entry);
    archive.write(content);
    archive.closeArchiveEntry();
  }
}
