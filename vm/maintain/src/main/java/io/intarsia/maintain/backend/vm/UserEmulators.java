package io.intarsia.maintain.backend.vm;

import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives the VM the host's qemu-user, so that it runs the programs of another architecture. */
final class UserEmulators {
  /** {@code e_machine} is read as little-endian, so big-endian machines have byte-swapped keys. */
  private static final Map<Integer, String> BY_ELF_MACHINE =
      Map.ofEntries(
          Map.entry(0x03, "i386"),
          Map.entry(0x15, "ppc64le"),
          Map.entry(0x28, "arm"),
          Map.entry(0x3E, "x86_64"),
          Map.entry(0xB7, "aarch64"),
          Map.entry(0xF3, "riscv64"),
          Map.entry(0x102, "loongarch64"),
          Map.entry(0x1500, "ppc64"),
          Map.entry(0x1600, "s390x"));

  private static final String REGISTRY = "/proc/sys/fs/binfmt_misc";
  private static final int INTERPRETER_FIELD = 6;

  private UserEmulators() {}

  /** Does nothing if the host has no rule for the machine, as for its own. */
  static void register(int machine, ImageFiles vm, Uploads uploads) throws IOException {
    for (String suffix : List.of("-static.conf", ".conf")) {
      Path file = Path.of("/usr/lib/binfmt.d/qemu-" + BY_ELF_MACHINE.get(machine) + suffix);
      for (String rule : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        if (rule.startsWith(":")) {
          Path interpreter = Path.of(rule.split(":", -1)[INTERPRETER_FIELD]);
          uploads.program(interpreter, interpreter);
          vm.call(Call.MOUNT, "binfmt_misc", REGISTRY, "binfmt_misc", 0);
          vm.call(Call.WRITE_SETTING, REGISTRY + "/register", rule);
          return;
        }
      }
    }
  }
}
