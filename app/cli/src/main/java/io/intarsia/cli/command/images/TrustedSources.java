package io.intarsia.cli.command.images;

import io.intarsia.command.Intarsia;
import io.intarsia.library.checkout.NewFile;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.remote.download.Checksum;
import io.intarsia.remote.download.Origin;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The sources that this user has chosen on this host, with their credentials. They are kept outside
 * the store, because others may be able to write to it.
 */
public record TrustedSources(Intarsia program) {

  /** Returns the complete source of a version, or null if this user has not chosen it. */
  public @Nullable Source find(VersionSummary version, Origin origin) throws IOException {
    try {
      return JsonText.read(Files.readString(file(version, origin)), Source.class);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** All saved sources by their files, including those that no image follows any more. */
  public Map<Path, Source> all() throws IOException {
    Map<Path, Source> sources = new TreeMap<>();
    if (Files.isDirectory(directory())) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory(), "[0-9a-f]*")) {
        for (Path file : files) {
          sources.put(file, JsonText.read(Files.readString(file), Source.class));
        }
      }
    }
    return sources;
  }

  void add(VersionSummary version, Origin origin, Source source) throws IOException {
    Path path = file(version, origin);
    Files.createDirectories(path.getParent());
    NewFile.writePrivate(path, JsonText.of(source));
  }

  /**
   * The name covers the server and the author. Otherwise, another user could copy a source to an
   * image of their own, and have it filled using this user's credentials.
   */
  private Path file(VersionSummary version, Origin origin) {
    Source shown = origin.source();
    String key =
        "%s\0%s\0%s\0%s\0%s\0%s\0%s"
            .formatted(
                program.stores().server(),
                version.author(),
                shown.url(),
                shown.sha256(),
                shown.checksums(),
                shown.keyring(),
                origin.options());
    if (!origin.sourceId().isEmpty()) {
      key += "\0" + origin.sourceId();
    }
    if (origin.upstream() != null) {
      key += "\0\0" + origin.upstream();
    }
    return directory().resolve(Checksum.ofText(key));
  }

  private Path directory() {
    return program.userDirectory("XDG_CONFIG_HOME", ".config").resolve("sources");
  }
}
