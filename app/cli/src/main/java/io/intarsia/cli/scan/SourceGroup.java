package io.intarsia.cli.scan;

import io.intarsia.bytes.text.NameList;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Subscription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings in one version of a source package, printed with one row for each advisory. */
final class SourceGroup {
  private final AdvisoryReport report;
  private final Source source;
  private final Merged whole = new Merged();
  private final Map<RowKey, Merged> rows = new LinkedHashMap<>();

  private record Source(String name, String version, String manager, String system) {
    Source(InstalledPackage each) {
      this(
          Finding.source(each),
          Objects.requireNonNullElse(each.sourceVersion(), each.version()),
          each.manager(),
          OtherSystem.label(each.otherSystem()));
    }
  }

  private record RowKey(String id, @Nullable String fixed) {}

  private static final class Merged {
    final List<Finding> findings = new ArrayList<>();

    Advisory advisory() {
      return findings.getFirst().advisory;
    }

    BitSet union(Function<Finding, BitSet> images) {
      BitSet all = new BitSet();
      findings.forEach(each -> all.or(images.apply(each)));
      return all;
    }

    <K> Map<K, BitSet> unions(Function<Finding, Map<K, BitSet>> images) {
      Map<K, BitSet> all = new LinkedHashMap<>();
      for (Finding each : findings) {
        images
            .apply(each)
            .forEach((key, set) -> all.computeIfAbsent(key, _ -> new BitSet()).or(set));
      }
      return all;
    }
  }

  private SourceGroup(AdvisoryReport report, Source source) {
    this.report = report;
    this.source = source;
  }

  /** The groups, in the order of their most urgent findings. */
  static Collection<SourceGroup> of(AdvisoryReport report) {
    Map<Source, SourceGroup> groups = new LinkedHashMap<>();
    for (Finding each : report.reported) {
      SourceGroup group =
          groups.computeIfAbsent(
              new Source(each.installed), source -> new SourceGroup(report, source));
      group.whole.findings.add(each);
      group
          .rows
          .computeIfAbsent(new RowKey(each.advisory.id(), each.advisory.fixed()), _ -> new Merged())
          .findings
          .add(each);
    }
    return groups.values();
  }

  void print(TextOutput text) throws IOException {
    BitSet images = whole.union(each -> each.images);
    for (String line : heading(images, text.shortening())) {
      text.line(AdvisoryText.oneLine(line));
    }
    new Columns<Merged>()
        .left("", _ -> "")
        .left("SEVERITY", row -> row.advisory().severity().label())
        .left("ADVISORY", row -> row.advisory().id())
        .left("FIXED", row -> fixed(row.advisory()))
        .leftIfAny("FROM", this::origins, rows.values())
        .leftIfAny("ONLY IN", row -> onlyIn(row, images), rows.values())
        .wrappedIfAny("CVE", row -> otherCves(row.advisory()), rows.values())
        .print(text, rows.values());
  }

  private List<String> heading(BitSet images, Shortening shortening) {
    List<String> lines = new ArrayList<>();
    lines.add(
        source.name
            + " "
            + source.version
            + " ("
            + source.manager
            + "): "
            + AdvisoryReport.count(whole.findings.size(), "finding"));
    if (whole.advisory().rating().isMalware()) {
      lines.add("  this version contains malware; remove it");
    }
    if (report.versions.size() > 1) {
      lines.add(shortening.line("  images: ", report.names(images), ""));
    }
    if (!source.system.isEmpty()) {
      lines.add("  other system: " + source.system);
    }
    List<String> names =
        whole.findings.stream().map(each -> each.installed.name()).distinct().sorted().toList();
    if (!names.equals(List.of(source.name))) {
      lines.addAll(Shortening.wrapped("  packages: ", NameList.of(names, ", ")));
    }
    whole.findings.stream()
        .flatMap(each -> Stream.ofNullable(each.installed.owner()))
        .distinct()
        .forEach(owner -> lines.add("  installed by: " + owner));
    BitSet nonDefault = whole.union(each -> each.nonDefaultKernel);
    if (!nonDefault.isEmpty()) {
      lines.add(line("  this kernel does not boot by default", nonDefault, images, shortening));
    }
    if (!Finding.isSystemPackage(whole.findings.getFirst().installed)) {
      whole
          .unions(each -> each.files)
          .forEach((file, some) -> lines.add(line("  file: " + file, some, images, shortening)));
    }
    return lines;
  }

  /** Names the images that a statement applies to, unless they are all of them. */
  private String line(String statement, BitSet some, BitSet all, Shortening shortening) {
    return some.equals(all)
        ? statement
        : shortening.line(statement + " in ", report.names(some), "");
  }

  private NameList onlyIn(Merged row, BitSet all) {
    BitSet some = row.union(each -> each.images);
    return report.names(some.equals(all) ? new BitSet() : some);
  }

  private NameList origins(Merged row) {
    return NameList.of(
        row.unions(each -> each.origins).keySet().stream()
            .map(each ->
                each.base() + (each.fixedIn() == null ? "" : " (fixed in " + each.fixedIn() + ")"))
            .toList(),
        ", ");
  }

  private static String fixed(Advisory advisory) {
    Subscription subscription = advisory.subscription();
    return subscription == null
        ? Objects.requireNonNullElse(advisory.fixed(), "no fix")
        : Objects.requireNonNullElse(subscription.fixed(), "no fix")
            + " (needs "
            + subscription.name()
            + ")";
  }

  private static NameList otherCves(Advisory advisory) {
    return NameList.of(
        advisory.cves().stream().filter(cve -> !advisory.id().endsWith(cve)).toList(), " ");
  }
}
