package io.intarsia.packages.system;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects a system's architecture from one of its programs, using Debian's names. */
public final class Machine {
  private static final List<String> PROGRAMS =
      List.of(
          "/bin/sh",
          "/usr/bin/env",
          "/sbin/init",
          "/lib64/ld-linux-x86-64.so.2",
          "/lib/ld-linux-aarch64.so.1");

  private static final int HEADER_BYTES = 64;
  private static final int ELF = 0x7f | 'E' << 8 | 'L' << 16 | 'F' << 24;
  private static final int DOS = 'M' | 'Z' << 8;
  private static final int DOS_NEXT_HEADER = 60;

  private Machine() {}

  static @Nullable String of(SystemTree tree) throws IOException {
    return of(tree, PROGRAMS);
  }

  /** The architecture of the first of these files that is a known kind of program, or null. */
  public static @Nullable String of(SystemTree tree, List<String> programs) throws IOException {
    for (String path : programs) {
      SystemFile program = tree.file(path);
      if (program != null && program.size() > HEADER_BYTES) {
        try (ByteSource source = program.open()) {
          String machine = of(source);
          if (machine != null) {
            return machine;
          }
        }
      }
    }
    return null;
  }

  private static @Nullable String of(ByteSource program) throws IOException {
    byte[] header = program.read(0, HEADER_BYTES);
    if (LittleEndian.i32(header, 0) == ELF) {
      boolean isBigEndian = header[5] == 2;
      int machine = LittleEndian.u16(header, 18);
      return elf(isBigEndian ? machine >> 8 | (machine & 0xff) << 8 : machine, isBigEndian);
    }
    long next = LittleEndian.u32(header, DOS_NEXT_HEADER);
    return LittleEndian.u16(header, 0) != DOS || next + 6 > program.size()
        ? null
        : windows(LittleEndian.u16(program.read(next, 6), 4));
  }

  private static @Nullable String elf(int machine, boolean isBigEndian) {
    return switch (machine) {
      case 3 -> "i386";
      case 21 -> isBigEndian ? "ppc64" : "ppc64el";
      case 22 -> "s390x";
      case 40 -> "arm";
      case 62 -> "amd64";
      case 183 -> "arm64";
      case 243 -> "riscv64";
      case 258 -> "loong64";
      default -> null;
    };
  }

  private static @Nullable String windows(int machine) {
    return switch (machine) {
      case 0x14c -> "i386";
      case 0x8664 -> "amd64";
      case 0xaa64 -> "arm64";
      default -> null;
    };
  }
}
