package io.intarsia.bytes.sha256;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Chooses between a kernel and the JDK. A process makes that choice on first use. */
public final class Sha256Implementation {
  private static final String VARIABLE = "INTARSIA_SHA256";
  private static final Sha256Implementation CURRENT =
      detect(
          System.getenv(VARIABLE),
          System.getProperty("os.arch", ""),
          System.getProperty("intarsia.sha256.library"));

  private final @Nullable Kernel kernel;
  private final String description;
  private final boolean hasFailed;

  private Sha256Implementation(@Nullable Kernel kernel, String description, boolean hasFailed) {
    this.kernel = kernel;
    this.description = description;
    this.hasFailed = hasFailed;
  }

  public static Sha256Implementation current() {
    return CURRENT;
  }

  /** The name, and for the JDK the reason why no kernel is used. */
  public String description() {
    return description;
  }

  /** Whether the JDK is used because the native library is defective. */
  public boolean hasFailed() {
    return hasFailed;
  }

  @Nullable Kernel kernel() {
    return kernel;
  }

  static Sha256Implementation detect(
      @Nullable String setting, String architecture, @Nullable String library) {
    // A misspelled value is an attempt to turn the kernels off, too.
    if (setting != null && !setting.isEmpty() && !setting.equals("auto")) {
      return jdk(VARIABLE + " is set");
    } else if (!architecture.equals("amd64")) {
      return jdk("not an x86-64 processor");
    } else if (library == null || !Files.exists(Path.of(library))) {
      return jdk("built without a C compiler");
    }
    try {
      return choose(NativeKernels.load(Path.of(library)), NativeKernels.hasShaInstructions());
    } catch (UnsatisfiedLinkError e) {
      return failed("cannot load " + e.getMessage());
    }
  }

  static Sha256Implementation choose(List<Kernel> supported, boolean hasShaInstructions) {
    if (hasShaInstructions) {
      return jdk("the processor has SHA instructions");
    } else if (supported.isEmpty()) {
      return jdk("the processor lacks AVX2");
    }
    Kernel fastest = supported.getFirst();
    return agreesWithJdk(fastest)
        ? new Sha256Implementation(fastest, fastest.name(), false)
        : failed(fastest.name() + " failed its self-test");
  }

  private static Sha256Implementation jdk(String reason) {
    return new Sha256Implementation(null, "JDK (" + reason + ")", false);
  }

  private static Sha256Implementation failed(String reason) {
    return new Sha256Implementation(null, jdk(reason).description, true);
  }

  /** Uses every lane, refills some, and covers each form of padding. */
  private static boolean agreesWithJdk(Kernel kernel) {
    int[] lengths = {0, 1, 55, 56, 63, 64, 65, 119, 120, 200};
    byte[] data = new byte[256];
    new SplittableRandom(1).nextBytes(data);
    Sha256Batch batch = new Sha256Batch(data);
    for (int i = 0; i < 2 * lengths.length; i++) {
      batch.add(i, lengths[i % lengths.length]);
    }
    return Arrays.equals(batch.digests(kernel.forAllRanges()), batch.digests(null));
  }
}
