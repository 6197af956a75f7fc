package io.intarsia.library.publish;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.spare.PublicationsUpgrade;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of the {@link PublicationFile}: see docs/internals/formats/service.md.
 *
 * @param upgrade no earlier release wrote a later record; 0 once {@code exact} is complete
 */
record PublicationList(List<Entry> entries, ExactLinks exact, long upgrade) {
  static PublicationList decode(String name, @Nullable String text, long lastRecord)
      throws IOException {
    List<Entry> entries = new ArrayList<>();
    ExactLinks exact = new ExactLinks();
    if (text == null) {
      return new PublicationList(entries, exact, 0);
    }
    try {
      BodyReader body = new BodyReader(PublicationsUpgrade.decode(text, lastRecord));
      if (body.u8() != PublicationsUpgrade.FORMAT) {
        throw new LibraryException(
            "the list of publications was written by a newer version of Intarsia; upgrade this installation");
      }
      long upgrade = body.varint(Long.MAX_VALUE);
      exact.read(body);
      while (body.remaining() > 0) {
        entries.add(new Entry().read(body));
      }
      return new PublicationList(entries, exact, upgrade);
    } catch (IllegalArgumentException e) {
      throw new DamagedException(name, "the file does not contain a valid list of publications");
    }
  }

  /** Null if there is nothing to keep. The upgrade must be complete. */
  @Nullable String encode() {
    exact.retainFor(entries);
    BodyWriter body = new BodyWriter().u8(PublicationsUpgrade.FORMAT).varint(0);
    exact.write(body);
    entries.forEach(each -> each.write(body));
    return entries.isEmpty() && exact.isEmpty()
        ? null
        : PublicationsUpgrade.encode(body.toByteArray());
  }
}
