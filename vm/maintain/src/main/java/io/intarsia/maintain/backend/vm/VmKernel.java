package io.intarsia.maintain.backend.vm;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.packages.VersionOrder;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** One of the host's installed kernels, which need not be the one that is running. */
public record VmKernel(String release, Path image) {
  private static final Path MODULES = Path.of("/lib/modules");
  private static final String INSMOD = "insmod ";

  /** The newest one that this user can read. */
  public static VmKernel find() throws IOException {
    return find(MODULES, Path.of("/boot"));
  }

  static VmKernel find(Path modules, Path boot) throws IOException {
    List<VmKernel> installed = new ArrayList<>();
    if (Files.isDirectory(modules)) {
      try (DirectoryStream<Path> directories = Files.newDirectoryStream(modules)) {
        for (Path directory : directories) {
          String release = String.valueOf(directory.getFileName());
          for (Path image :
              List.of(directory.resolve("vmlinuz"), boot.resolve("vmlinuz-" + release))) {
            if (Files.exists(image) && Files.exists(directory.resolve("modules.dep"))) {
              installed.add(new VmKernel(release, image));
            }
          }
        }
      }
    }
    installed.sort(Comparator.comparing(VmKernel::release, VersionOrder.RPM).reversed());
    for (VmKernel kernel : installed) {
      if (Files.isReadable(kernel.image)) {
        return kernel;
      }
    }
    throw new LibraryException(
        installed.isEmpty()
            ? "this host has no kernel for the VM that opens images; " + HostPackage.KERNEL.advice()
            : "this user cannot read the kernel for the VM that opens images; run 'sudo chmod a+r %s'"
                .formatted(installed.getFirst().image));
  }

  /** The files of some modules and their dependencies, in order. Unknown names are left out. */
  List<Path> modules(Collection<String> names) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(HostFiles.program("modprobe", HostPackage.KMOD).toString());
    command.addAll(List.of("--config", "/dev/null", "--set-version", release));
    command.addAll(List.of("--show-depends", "--all", "--"));
    command.addAll(names);
    return HostProgram.attempt(command)
        .output()
        .lines()
        .filter(line -> line.startsWith(INSMOD))
        .map(line -> Path.of(line.split(" ", -1)[1]))
        .distinct()
        .toList();
  }

  /** The host decompresses a module much faster than an emulated guest would. */
  static byte[] read(Path module) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(module))) {
      return module.toString().endsWith(".ko")
          ? in.readAllBytes()
          : new CompressorStreamFactory().createCompressorInputStream(in).readAllBytes();
    }
  }
}
