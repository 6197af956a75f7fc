package io.intarsia.bytes.sha256;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The library that is built from {@code src/main/c}. */
final class NativeKernels {
  private NativeKernels() {}

  /**
   * Returns the kernels that this processor can run, fastest first.
   *
   * @throws UnsatisfiedLinkError if the library cannot be loaded
   */
  @SuppressWarnings("restricted")
  static List<Kernel> load(Path library) {
    System.load(library.toAbsolutePath().toString());
    List<Kernel> kernels = new ArrayList<>();
    if (maxLanes() >= 16) {
      kernels.add(new Kernel("AVX-512", 16, 3.0, new Call(16)));
    }
    if (maxLanes() >= 8) {
      kernels.add(new Kernel("AVX2", 8, 2.5, new Call(8)));
    }
    return kernels;
  }

  private record Call(int lanes) implements Kernel.Code {
    @Override
    public void hash(byte[] data, int[] ranges, byte[] digests) {
      if (!NativeKernels.hash(lanes, data, ranges, digests)) {
        throw new OutOfMemoryError("cannot pass arrays to the SHA-256 library");
      }
    }
  }

  static native boolean hasShaInstructions();

  private static native int maxLanes();

  private static native boolean hash(int lanes, byte[] data, int[] ranges, byte[] digests);
}
