package io.intarsia.library.search;

import io.intarsia.library.error.LibraryException;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The full-text index. It is a service interface, implemented by the module {@code text}, so that
 * this module does not depend on a search engine.
 */
public interface TextIndex {
  /** The installed implementation; throws {@link LibraryException} if there is none. */
  static TextIndex installed() throws LibraryException {
    return ifInstalled()
        .orElseThrow(() ->
            new LibraryException(
                "text search is not available: the module 'text' is not installed"));
  }

  /** The one that is installed, if there is one. */
  static Optional<TextIndex> ifInstalled() {
    return ServiceLoader.load(TextIndex.class).findFirst();
  }

  /**
   * The contents that have all words of a text, in any order.
   *
   * @return null if nothing was indexed
   * @throws LibraryException if there is no word in the text
   */
  @Nullable FingerprintSet find(Store store, String words) throws IOException;

  /** The versions whose contents are in the index. */
  ReadVersions versions(Store store) throws IOException;

  /** Begins to add contents; waits while another process does. */
  Update update(Store store) throws IOException;

  /** Like {@link #update}, but returns null instead of waiting. */
  @Nullable Update tryUpdate(Store store) throws IOException;

  /** The image manifests that are fully indexed, and those that are at least partly indexed. */
  record ReadVersions(Set<Fingerprint> whole, Set<Fingerprint> begun) {
    public static final ReadVersions NONE = new ReadVersions(Set.of(), Set.of());

    public ReadVersions {
      whole = Set.copyOf(whole);
      begun = Set.copyOf(begun);
    }
  }

  /** Contents that are being added. They are found once this is closed. */
  interface Update extends AutoCloseable {
    boolean has(Fingerprint content);

    /** Adds a content, given the bytes to be searched. Thread-safe. */
    void add(Fingerprint content, byte[] bytes) throws IOException;

    /** Removes all contents but some. */
    void retain(FingerprintSet contents) throws IOException;

    /** Rewrites every file of the index that still has the words of a removed content. */
    void eraseRemoved() throws IOException;

    /** Remembers which versions are in the index. */
    void cover(ReadVersions versions);

    @Override
    void close() throws IOException;
  }
}
