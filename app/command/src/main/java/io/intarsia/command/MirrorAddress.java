package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value of {@code --store} that names a mirror.
 *
 * @param text an rclone path, which may contain credentials, or an absolute directory
 */
public record MirrorAddress(String text) {
  /** In the directory with a mirror's local state, the file that names the mirror. */
  public static final String FILE = "mirror-address";

  /** A remote, with optional parameters. URLs and {@code user@host:} are likely mistakes. */
  private static final Pattern REMOTE =
      Pattern.compile("(?sU)(?!\\w+://)(:?[\\w.+ -]+)(,(?:[^:'\"]|'[^']*'|\"[^\"]*\")*+)?(:.*)");

  /** Returns null for a server, a cluster file or an ordinary store. */
  public static @Nullable MirrorAddress parse(String text) throws LibraryException {
    if (ServerAddress.parse(text) != null) {
      return null;
    }
    if (REMOTE.matcher(text).matches()) {
      return new MirrorAddress(text);
    }
    Path directory = Path.of(text).toAbsolutePath().normalize();
    return isMirror(directory) ? new MirrorAddress(directory.toString()) : null;
  }

  /** A download of a mirror becomes a store when it gets its working directories. */
  private static boolean isMirror(Path directory) {
    return Store.exists(directory)
        ? Files.notExists(directory.resolve("sessions"))
            && (Files.exists(directory.resolve("last-record"))
                || Files.notExists(directory.resolve("locks")))
        : Files.isRegularFile(directory.resolve(FILE));
  }

  public boolean isDirectory() {
    return text.startsWith("/");
  }

  /** Why something that writes, such as a command, cannot be used. */
  public String refusal(String what) {
    return isDirectory()
        ? "%s is a mirror, which is read-only; to use %s, download it with 'intarsia --store DIR mirror --restore REMOTE'"
            .formatted(this, what)
        : "'%s' looks like a remote address, so it is taken for a mirror, which is read-only; to use %s, download it with 'intarsia --store DIR mirror --restore REMOTE'. For a local directory of that name, use './%1$s'"
            .formatted(this, what);
  }

  /** Omits credentials. */
  @Override
  public String toString() {
    Matcher remote = REMOTE.matcher(text);
    return remote.matches() && remote.group(2) != null
        ? remote.group(1) + ",..." + remote.group(3)
        : text;
  }
}
