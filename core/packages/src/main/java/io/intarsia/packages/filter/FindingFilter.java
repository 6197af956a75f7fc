package io.intarsia.packages.filter;

import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Severity;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the findings to report.
 *
 * @param severities those to report; empty for all
 */
public record FindingFilter(
    Set<Severity> severities, boolean ignoresUnfixed, IgnoreFile ignored, VexStatements vex) {

  /** Reports all findings that these documents do not suppress today. */
  public static FindingFilter except(
      List<FilterDocument> ignoreFiles, List<FilterDocument> vexFiles) throws IOException {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    return new FindingFilter(
        Set.of(), false, new IgnoreFile(ignoreFiles, today), new VexStatements(vexFiles, today));
  }

  /** Why a finding is suppressed, or null if it is reported. */
  public @Nullable Suppression suppression(Component component, Advisory advisory) {
    Suppression byId = ignored.isEmpty() && vex.isEmpty() ? null : byId(component, advisory);
    // Malware can be removed without a fix, so only an exception that names it suppresses it.
    if (byId != null || advisory.rating().isMalware()) {
      return byId;
    }
    if (ignoresUnfixed && advisory.fixed() == null) {
      return Suppression.UNFIXED;
    }
    return severities.isEmpty() || severities.contains(advisory.severity())
        ? null
        : Suppression.SEVERITY;
  }

  /** An advisory is suppressed only if each of its vulnerabilities is. */
  private @Nullable Suppression byId(Component component, Advisory advisory) {
    List<List<String>> remaining =
        vulnerabilities(advisory).stream()
            .filter(names -> !vex.suppresses(names, component))
            .toList();
    if (remaining.isEmpty()) {
      return Suppression.VEX;
    }
    return remaining.stream().allMatch(ignored::hasAny) ? Suppression.IGNORE_FILE : null;
  }

  /** The names of each vulnerability. With several CVEs, it is unknown which one an alias means. */
  private static List<List<String>> vulnerabilities(Advisory advisory) {
    List<String> cves = advisory.cves();
    return cves.size() > 1
        ? cves.stream().map(cve -> List.of(advisory.id(), cve)).toList()
        : List.of(
            Stream.of(List.of(advisory.id()), cves, advisory.aliases())
                .flatMap(List::stream)
                .toList());
  }

  /** Expired entries and ineffective statements. Call this after the last finding. */
  public List<String> warnings() {
    return Stream.concat(ignored.warnings().stream(), vex.warnings().stream()).toList();
  }
}
