package io.intarsia.server.page;

import io.intarsia.library.Library;
import io.intarsia.library.publish.OriginalFile;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.download.WebAddress;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The files of a version. {@code original} is the suffix of the kept file's name. */
public record Downloads(VersionDetails details, @Nullable String original, boolean isBox) {
  /** Null if the version is damaged, which must not break the pages around it. */
  static @Nullable Downloads of(Library library, ImageHead head) throws IOException {
    try {
      var details = library.show(new ImageReference(head.image().name(), head.version()));
      StableFiles files = StableFiles.of(library);
      String id = details.summary().id();
      var kept = details.file();
      String original = kept == null ? null : OriginalFile.suffix(files, id, kept.format());
      return new Downloads(details, original, files.box(id) != null);
    } catch (StoreException e) {
      return null;
    }
  }

  /** A URL without its login and query, or null. Notes come from clients and are not trusted. */
  public static @Nullable String web(String location) {
    try {
      return WebAddress.parse(location).toString();
    } catch (IOException e) {
      return null;
    }
  }
}
