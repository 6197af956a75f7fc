package io.intarsia.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The options with which a live image was last booted, as specified in
 * docs/internals/formats/vm.md.
 *
 * @param options each as {@code NAME=VALUE}
 */
public record VmOptionsFile(List<String> options) {
  public static final String NAME = "vm-options";

  private static final String HEADER = "intarsia-vm-options 1\n";
  private static final String TRAILER = "end\n";
  private static final int MAX_BYTES = 4 << 20;

  /** Returns null if the directory has no such file. */
  public static @Nullable VmOptionsFile read(Path directory, LiveSeal seal) throws IOException {
    Path file = directory.resolve(NAME);
    String text;
    try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
      text = seal.open(NAME, new String(in.readNBytes(MAX_BYTES), UTF_8));
    } catch (NoSuchFileException e) {
      return null;
    }
    if (text == null || !text.startsWith(HEADER) || !text.endsWith("\n" + TRAILER)) {
      throw new LibraryException(file + " is damaged, or from a later release");
    }
    return new VmOptionsFile(
        text.substring(HEADER.length(), text.length() - TRAILER.length())
            .lines()
            .map(line -> line.replace("%0A", "\n").replace("%0D", "\r").replace("%25", "%"))
            .toList());
  }

  /** Replaces the directory's file, atomically and durably. */
  public void write(Path directory, LiveSeal seal) throws IOException {
    String text =
        options.stream()
            .map(each -> each.replace("%", "%25").replace("\n", "%0A").replace("\r", "%0D") + "\n")
            .collect(Collectors.joining("", HEADER, TRAILER));
    AtomicFile.write(directory.resolve(NAME), seal.seal(NAME, text), true);
    DirectoryBlobs.syncDirectory(directory);
  }

  /** The values of an option, in order. */
  public List<String> all(String name) {
    return options.stream()
        .filter(each -> each.startsWith(name + "="))
        .map(each -> each.substring(name.length() + 1))
        .toList();
  }

  /** The value of an option; empty if it is absent. */
  public String value(String name) {
    return all(name).stream().findFirst().orElse("");
  }
}
