package io.intarsia.maintain.edit;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchHit;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.UnhashedFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.layout.HiddenFiles;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ReplacedFile;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Replaces a file in a live image with content from any stored version. */
public record PutFile(Systems systems) {
  /** Ends a search at its first hit. */
  private static final class FoundException extends IOException {
    private final SearchHit hit;

    FoundException(SearchHit hit) {
      this.hit = hit;
    }
  }

  /**
   * Creates or replaces the file with the content of this lower-case hexadecimal SHA-256.
   *
   * @throws LibraryException if no version has that content, or the live image is in use
   */
  public void run(PathReference target, String sha256) throws IOException {
    SearchHit found = find(sha256, false);
    found = found == null ? find(sha256, true) : found;
    if (found == null) {
      boolean isComplete =
          UnhashedFiles.after(new SearchQuery(null, sha256, null, true), systems.library()::search)
              .isEmpty();
      throw new LibraryException(
          "no stored file was found with the SHA-256 "
              + sha256
              + (isComplete
                  ? ""
                  : ". Some large files have not been hashed yet; to hash them, run 'intarsia search --sha256' with"
                      + " --size, then try again"));
    }
    PathReference source =
        new PathReference(
            new ImageReference(found.image(), found.version()),
            found.partition(),
            found.file().path());
    String live = target.image().name();
    Consumer<String> warnings = systems.options().warnings();
    systems.images().beginEdit(live); // opening it first would count as a guest's use
    try (WritableDisk _ = systems.images().open(live)) { // keeps others out
      OpenSystem system = systems.open(live, Systems.Scope.ofPart(target.partition(), null));
      try (system) {
        HiddenFiles hidden = new HiddenFiles(system);
        ReplacedFile.write(
            system.files(), RawText.of(target.path()), out -> systems.library().cat(source, out));
        system.relabel(warnings);
        hidden.requireUnchanged();
      } finally {
        system.requireNoLostWrites();
      }
    }
  }

  private @Nullable SearchHit find(String sha256, boolean allVersions) throws IOException {
    try {
      systems
          .library()
          .search(
              new SearchQuery(null, sha256, null, allVersions),
              hit -> {
                throw new FoundException(hit);
              });
      return null;
    } catch (FoundException e) {
      return e.hit;
    }
  }
}
