package io.intarsia.interop;

import com.github.luben.zstd.util.ZstdVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.sqlite.util.OSInfo;

/**
 * The native libraries, unpacked as the launcher has them. A process that unpacks them itself fails
 * under {@code ulimit -f}, and leaves them behind when it is killed.
 */
final class NativeLibraries {
  static final String SQLITE = "libsqlitejdbc.so";
  static final String ZSTD = "libzstd-jni.so";

  private NativeLibraries() {}

  /** Returns a new directory that contains the libraries. */
  static Path unpack() {
    String sqlitePlatform = OSInfo.getNativeLibFolderPathForCurrentOS();
    String zstdPlatform = "linux/" + System.getProperty("os.arch", "");
    try {
      Path directory = Files.createTempDirectory(Path.of("target"), "native").toAbsolutePath();
      copy("/org/sqlite/native/" + sqlitePlatform + "/" + SQLITE, directory.resolve(SQLITE));
      copy(
          "/" + zstdPlatform + "/libzstd-jni-" + ZstdVersion.VERSION + ".so",
          directory.resolve(ZSTD));
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copy(String resource, Path target) throws IOException {
    try (InputStream library = NativeLibraries.class.getResourceAsStream(resource)) {
      Files.copy(Objects.requireNonNull(library, resource), target);
    }
  }
}
