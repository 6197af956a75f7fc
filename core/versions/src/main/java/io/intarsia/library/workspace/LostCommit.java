package io.intarsia.library.workspace;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last commit of one of this host's live images before the records went back. Nothing else
 * leads to its data. Specified in docs/internals/formats/overlay.md.
 *
 * @param overlay the directory of the live image
 */
public record LostCommit(Path overlay, String name, int firstLayer, Fingerprint manifest) {
  private static final String FILE = "last-commit";

  /** Does nothing unless the overlay is on this host, and builds on that commit. */
  static void save(StoreBackend location, LiveEntry live, CatalogCipher cipher) throws IOException {
    Path overlay = location.directory().resolve("live/" + live.id());
    LiveBase base = live.base();
    if (location.host() != null
        && base != null
        && Files.exists(layer(overlay, live.firstLayer()))) {
      String manifest = Fingerprint.read(base.manifest(), 0).toHex();
      AtomicFile.write(
          overlay.resolve(FILE),
          live.firstLayer() + "\n" + manifest + "\n" + cipher.seal(FILE, live.name()) + "\n",
          true);
    }
  }

  private static Path layer(Path overlay, long number) {
    return overlay.resolve("layers/" + number);
  }

  /** All that this host has saved, even if the store has them. */
  public static List<LostCommit> list(Workspace workspace) throws IOException {
    List<LostCommit> found = new ArrayList<>();
    Path root = workspace.directory().resolve("live");
    if (Files.isDirectory(root)) {
      try (DirectoryStream<Path> overlays = Files.newDirectoryStream(root)) {
        for (Path overlay : overlays) {
          if (Files.exists(overlay.resolve(FILE))) {
            found.add(read(overlay, workspace.catalogCipher()));
          }
        }
      }
    }
    found.sort(Comparator.comparing(LostCommit::overlay));
    return found;
  }

  private static LostCommit read(Path overlay, CatalogCipher cipher) throws IOException {
    List<String> lines = Files.readAllLines(overlay.resolve(FILE));
    try {
      return new LostCommit(
          overlay,
          name(overlay, lines.get(2), cipher),
          Integer.parseInt(lines.get(0)),
          Fingerprint.parse(lines.get(1)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedException(overlay.resolve(FILE).toString(), "it is unreadable; delete it");
    }
  }

  private static String name(Path overlay, String sealed, CatalogCipher cipher) {
    try {
      return cipher.open(FILE, sealed);
    } catch (IllegalArgumentException e) {
      return String.valueOf(overlay.getFileName()); // the store has another key now
    }
  }

  /** Its live image, if that still exists but builds on an earlier commit. */
  public @Nullable LiveEntry outdated(Catalog catalog) throws IOException {
    return catalog.liveImages().stream()
        .filter(
            live -> overlay.endsWith(Long.toString(live.id())) && live.firstLayer() < firstLayer)
        .findAny()
        .orElse(null);
  }

  /** Whether the store lacks it, or even its live image. */
  public boolean isMissing(Catalog catalog) throws IOException {
    return String.valueOf(overlay.getFileName()).contains(".lost-")
        ? catalog.versionsWithManifest(manifest.toBytes()).isEmpty()
        : outdated(catalog) != null;
  }

  /** When the commit began, which created the next layer. */
  public Instant cut() throws IOException {
    return Files.getLastModifiedTime(layer(overlay, firstLayer)).toInstant();
  }

  public void forget() throws IOException {
    Files.deleteIfExists(overlay.resolve(FILE));
  }
}
