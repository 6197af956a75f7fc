package io.intarsia.library.software;

import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.packages.reader.Facts;
import io.intarsia.packages.reader.SoftwareCodec;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Caches what the package readers found in stored contents. */
record CachedFacts(DerivedFacts facts, String kind) implements Facts {
  CachedFacts(DerivedFacts facts) {
    this(facts, "packages-" + SoftwareCodec.REVISION);
  }

  @Override
  public Facts ofFormat(String name) {
    return new CachedFacts(facts, kind + "-" + name);
  }

  @Override
  public Facts digests(String algorithm) {
    return new CachedFacts(facts, "digest-" + algorithm.toLowerCase(Locale.ROOT));
  }

  @Override
  public byte @Nullable [] find(String id) throws IOException {
    return facts.find(Fingerprint.parse(id), kind);
  }

  @Override
  public void keep(String id, byte[] fact) {
    facts.put(Fingerprint.parse(id), kind, fact);
  }
}
