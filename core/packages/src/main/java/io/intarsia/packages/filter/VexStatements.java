package io.intarsia.packages.filter;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The statements of OpenVEX documents. The latest one about a finding applies. Not thread-safe. */
public final class VexStatements {
  /** Oldest first; those of the same time are in the order in which they were read. */
  private final List<VexStatement> statements = new ArrayList<>();

  private final Map<String, List<Integer>> indexesByName =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final BitSet consulted = new BitSet();
  private final BitSet matched = new BitSet();
  private final Instant future;

  public VexStatements(List<FilterDocument> files, LocalDate today) throws IOException {
    // Allows for clocks that are set to another time zone.
    future = today.plusDays(2).atStartOfDay(ZoneOffset.UTC).toInstant();
    for (FilterDocument file : files) {
      statements.addAll(OpenVex.read(file));
    }
    statements.sort(Comparator.comparing(each -> isPostdated(each) ? Instant.MIN : each.time()));
    for (int i = 0; i < statements.size(); i++) {
      for (String name : statements.get(i).names()) {
        indexesByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(i);
      }
    }
  }

  /** A mistyped year must not make an exception irrevocable. */
  private boolean isPostdated(VexStatement statement) {
    return statement.suppresses() && statement.time().isAfter(future);
  }

  boolean isEmpty() {
    return statements.isEmpty();
  }

  /** Whether the component is declared free of the one vulnerability that has these names. */
  boolean suppresses(List<String> names, Component component) {
    int latest = -1;
    for (String name : names) {
      for (int index : indexesByName.getOrDefault(name, List.of())) {
        VexStatement statement = statements.get(index);
        if (!isAboutAnotherCve(statement, names)) {
          consulted.set(index);
          if (statement.covers(component)) {
            matched.set(index);
            latest = Math.max(latest, index);
          }
        }
      }
    }
    return latest >= 0 && statements.get(latest).suppresses();
  }

  /** A statement's aliases may include an advisory that also fixes other CVEs. */
  private static boolean isAboutAnotherCve(VexStatement statement, List<String> names) {
    List<String> stated = cves(statement.names());
    List<String> found = cves(names);
    return !stated.isEmpty() && !found.isEmpty() && stated.stream().noneMatch(found::contains);
  }

  private static List<String> cves(List<String> names) {
    return names.stream()
        .map(name -> name.toUpperCase(Locale.ROOT))
        .filter(name -> name.startsWith("CVE-"))
        .toList();
  }

  List<String> warnings() {
    Stream<String> postdated =
        statements.stream()
            .filter(this::isPostdated)
            .map(each ->
                each.place()
                    + ": the timestamp is in the future, so other statements take precedence");
    return Stream.concat(postdated, unmatched()).toList();
  }

  /** Names the statements whose vulnerability was found, but in none of their products. */
  private Stream<String> unmatched() {
    return consulted.stream()
        .filter(index -> !matched.get(index))
        .mapToObj(statements::get)
        .filter(VexStatement::suppresses)
        .map(each ->
            each.place()
                + ": "
                + each.names().getFirst()
                + " was found, but not in this statement's products");
  }
}
