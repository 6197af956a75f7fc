package io.intarsia.cli.command;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.restore.Restore;
import io.intarsia.backup.restore.RestoreRequest;
import io.intarsia.backup.restore.Restored;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code intarsia restore}. */
final class RestoreCommand extends LibraryCommand {
  private static final String KEY_COMMAND = "INTARSIA_KEY_COMMAND";

  /** What the file of a cluster may leave to the environment. */
  private static final List<String> OF_CLUSTER =
      List.of(
          "AWS_ACCESS_KEY_ID",
          "AWS_SECRET_ACCESS_KEY",
          "AWS_SESSION_TOKEN",
          "PGUSER",
          "PGPASSWORD");

  private final Word<ImageReference> image = imageParameter();
  private final Word<Path> copy =
      option(
          "--copy",
          "DIR",
          Path.class,
          "Write the disks as qcow2 files into this directory. The VM then needs the library no"
              + " more.");
  private final Word<String> name =
      option(
          "--name",
          "VM",
          "The name of the VM (default: the old one, or NAME-restored beside the original).");
  private final Word<Boolean> noStart = flag("--no-start", "Define the VM, and leave it off.");
  private final Word<Boolean> trust =
      flag(
          "--trust",
          "Give the VM all of this host that its stored definition names: files, devices, programs."
              + " Whoever could add the version then has the rights of libvirt.");
  private final Word<String> connect =
      option(
          "--connect",
          "URI",
          "The libvirt of this machine (default: $LIBVIRT_DEFAULT_URI, else qemu:///system).");

  RestoreCommand(Intarsia program) {
    super(
        program,
        "restore",
        "Defines the VM of a backup in libvirt again, and starts it at once from live images.",
        "Beside the original it gets another name, UUID and MAC addresses, and its network cards"
            + " are disconnected.");
    examples(
        "intarsia restore web",
        "intarsia restore web@2026-12-01 --name web-old --no-start",
        "intarsia restore web --copy /var/lib/libvirt/images");
  }

  @Override
  protected void check() {
    if (!name.isAbsent()
        && !name.get().matches("[^/\\p{Cntrl}\\s]([^/\\p{Cntrl}]*[^/\\p{Cntrl}\\s])?")) {
      throw program.wrongUsage("the name of a VM is one line, without '/' and outer spaces");
    }
    if (copy.isAbsent() && program.server() != null) {
      throw program.wrongUsage(
          "the live images of a server lie there, not on this host: --copy DIR restores to files");
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    Signals.needTime();
    Virsh virsh = connect.isAbsent() ? Virsh.usual() : new Virsh(connect.get());
    RestoreRequest.Disks disks =
        copy.isAbsent() ? server(library) : new RestoreRequest.Copies(copy.get());
    RestoreRequest request =
        new RestoreRequest(image.get(), name.orNull(), disks, !noStart.get(), trust.get());
    Restored restored =
        new Restore(library, virsh, program.streams().environment(), program::note)
            .run(request, program.progress());
    RestoreReport report = new RestoreReport(restored, request.start(), virsh.uri());
    if (program.json()) {
      try (JsonOutput json = json()) {
        report.json(json);
      }
    } else {
      try (TextOutput text = text()) {
        report.text(text, program::storeDirectory);
      }
    }
    return ExitStatus.DONE;
  }

  /** How a process without a terminal opens this store. */
  private RestoreRequest.Program server(Library library) throws IOException {
    List<String> words = new ArrayList<>(launcher());
    words.addAll(List.of("--store", program.storeDirectory().toString()));
    List<String> needed = new ArrayList<>(program.isCluster() ? OF_CLUSTER : List.of());
    Map<String, String> variables = new HashMap<>(program.streams().environment());
    Path key = program.keyFile();
    if (key != null && Files.isRegularFile(key)) {
      words.addAll(List.of("--key-file", key.toRealPath().toString()));
    } else if (key == null && !variables.getOrDefault(KEY_COMMAND, "").isEmpty()) {
      needed.add(KEY_COMMAND);
    } else if (Libraries.isEncrypted(library)) {
      throw new LibraryException(
          "the server of the live images reads the key whenever it starts: name a regular file with"
              + " --key-file, set $"
              + KEY_COMMAND
              + ", or use --copy DIR");
    }
    variables.keySet().retainAll(needed);
    return new RestoreRequest.Program(words, variables);
  }

  /** The script that started this program, else the same classes in the same JVM. */
  private static List<String> launcher() {
    String script = System.getProperty("intarsia.launcher");
    return script != null
        ? List.of(Path.of(script).toAbsolutePath().toString())
        : List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            "io.intarsia.cli.Main");
  }
}
