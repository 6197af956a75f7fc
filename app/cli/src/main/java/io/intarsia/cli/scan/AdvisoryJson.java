package io.intarsia.cli.scan;

import io.intarsia.command.report.PackagesReport.OtherSystemJson;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Subscription;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints one element for each finding, followed by anything that could not be checked. */
public final class AdvisoryJson {
  private final AdvisoryReport report;
  private final Map<BitSet, List<String>> names = new HashMap<>();

  public AdvisoryJson(AdvisoryReport report) {
    this.report = report;
  }

  private List<String> names(BitSet images) {
    return names.computeIfAbsent(
        images, _ -> report.images(images).stream().map(ImageReference::toString).toList());
  }

  /// @param advisory such as `CVE-2023-0464`
  /// @param cves the CVEs that the advisory covers
  /// @param severity as stated by the publisher
  /// @param level the severity that `--severity` tests: `critical`, `high`, `medium`, `low` or
  ///   `unknown`
  /// @param name as in [package](#package)
  /// @param source the name of the source package, or else of the package
  /// @param version as in [package](#package)
  /// @param architecture as in [package](#package)
  /// @param manager as in [package](#package)
  /// @param purl the package URL, for use in a VEX statement
  /// @param path as in [package](#package)
  /// @param paths every file with this package, in any of the images; `!/` leads into an archive
  /// @param fixed the next version with a fix
  /// @param packages with `notCompared`: each unchecked package, with its version and any file of
  ///   its own
  /// @param images image versions that contain the package: `debian@2`
  /// @param notCompared true if something was not checked. `summary` says what, and `path` names
  ///   any unreadable advisory file. The other strings are empty or missing
  private record VulnerabilityJson(
      String advisory,
      List<String> aliases,
      Optional<List<String>> cves,
      @Nullable String severity,
      Optional<String> level,
      @Nullable String summary,
      String name,
      Optional<String> source,
      String version,
      String architecture,
      String manager,
      Optional<String> purl,
      String path,
      Optional<Set<String>> paths,
      @Nullable String fixed,
      Optional<List<String>> packages,
      List<String> images,
      Optional<DetailKeys> detailKeys,
      Optional<Boolean> notCompared,
      Optional<List<io.intarsia.catalog.Gap>> gaps) {}

  /// @param score the CVSS base score
  /// @param subscription a subscription that a fix needs and the system lacks: `Ubuntu Pro`
  /// @param fixedWithSubscription the version with a fix in that subscription
  /// @param nonDefaultKernel the images in which this kernel does not boot by default
  /// @param inherited the bases that the finding comes from
  private record DetailKeys(
      Optional<Double> score,
      Optional<String> subscription,
      Optional<String> fixedWithSubscription,
      Optional<List<String>> nonDefaultKernel,
      List<InheritanceJson> inherited,
      Optional<OtherSystemJson> otherSystem) {}

  /// @param base a version that has the same finding: `debian@1`
  /// @param fixedIn the base's default version, if a rebase would fix the finding
  /// @param images the scanned versions that inherited it from this base
  private record InheritanceJson(
      ImageReference base, @Nullable ImageReference fixedIn, List<String> images) {}

  public void forEach(Consumer<Record> out) {
    report.reported.forEach(each -> out.accept(finding(each)));
    report.rows.forEach(gap ->
        out.accept(
            new VulnerabilityJson(
                "",
                List.of(),
                Optional.empty(),
                null,
                Optional.empty(),
                gap.reason(),
                "",
                Optional.empty(),
                "",
                "",
                "",
                Optional.empty(),
                gap.file(),
                Optional.empty(),
                null,
                Optional.of(gap.packages()),
                gap.images().stream().map(ImageReference::toString).toList(),
                Optional.empty(),
                Optional.of(true),
                JsonKeys.unlessEmpty(gap.gaps()))));
  }

  private Record finding(Finding finding) {
    Advisory advisory = finding.advisory;
    InstalledPackage installed = finding.installed;
    return new VulnerabilityJson(
        advisory.id(),
        advisory.aliases(),
        Optional.of(advisory.cves()),
        advisory.rating().word(),
        Optional.of(advisory.severity().label()),
        advisory.summary(),
        installed.name(),
        Optional.of(Finding.source(installed)),
        installed.version(),
        installed.architecture(),
        installed.manager(),
        Optional.of(finding.firstCopy.purl()),
        installed.path(),
        Optional.of(finding.files.keySet()),
        advisory.fixed(),
        Optional.empty(),
        names(finding.images),
        Optional.of(details(finding)),
        Optional.empty(),
        Optional.empty());
  }

  private DetailKeys details(Finding finding) {
    Optional<Subscription> subscription = Optional.ofNullable(finding.advisory.subscription());
    List<InheritanceJson> inherited = new ArrayList<>();
    finding.origins.forEach((origin, images) ->
        inherited.add(new InheritanceJson(origin.base(), origin.fixedIn(), names(images))));
    return new DetailKeys(
        Optional.ofNullable(finding.advisory.rating().score()),
        subscription.map(Subscription::name),
        subscription.map(Subscription::fixed),
        JsonKeys.unlessEmpty(names(finding.nonDefaultKernel)),
        inherited,
        OtherSystemJson.of(finding.installed));
  }
}
