package io.intarsia.text;

import io.intarsia.library.search.TextIndex.ReadVersions;
import io.intarsia.store.chunk.Fingerprint;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The versions in an index, as Lucene keeps them with it: fingerprints in hexadecimal. */
final class CoveredVersions {
  private static final String WHOLE = "whole";
  private static final String BEGUN = "begun";

  private CoveredVersions() {}

  static Iterable<Map.Entry<String, String>> write(ReadVersions versions) {
    return Map.of(WHOLE, write(versions.whole()), BEGUN, write(versions.begun())).entrySet();
  }

  private static String write(Collection<Fingerprint> versions) {
    return versions.stream().map(Fingerprint::toHex).collect(Collectors.joining());
  }

  static ReadVersions read(Map<String, String> data) {
    return new ReadVersions(read(data.getOrDefault(WHOLE, "")), read(data.getOrDefault(BEGUN, "")));
  }

  private static Set<Fingerprint> read(String versions) {
    byte[] bytes = HexFormat.of().parseHex(versions);
    Set<Fingerprint> read = new HashSet<>();
    for (int at = 0; at < bytes.length; at += Fingerprint.LENGTH) {
      read.add(Fingerprint.read(bytes, at));
    }
    return read;
  }
}
