package io.intarsia.cli.scan;

import io.intarsia.command.report.PackagesReport;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Subscription;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints one element for each finding, followed by anything that could not be checked. */
public final class AdvisoryJson {
  private final AdvisoryReport report;
  private final Map<BitSet, List<String>> names = new HashMap<>();

  public AdvisoryJson(AdvisoryReport report) {
    this.report = report;
  }

  public void print(JsonOutput json) {
    json.array();
    report.reported.forEach(each -> finding(json, each));
    report.rows.forEach(gap ->
        json.object()
            .put("advisory", "")
            .put("aliases", List.of())
            .put("severity", (String) null)
            .put("summary", gap.reason())
            .put("name", "")
            .put("version", "")
            .put("architecture", "")
            .put("manager", "")
            .put("path", gap.file())
            .put("fixed", (String) null)
            .put("packages", gap.packages())
            .put("images", gap.images().stream().map(ImageReference::toString).toList())
            .put("notCompared", true)
            .putGaps(gap.gaps())
            .endObject());
    json.endArray();
  }

  private void finding(JsonOutput json, Finding finding) {
    Advisory advisory = finding.advisory;
    InstalledPackage installed = finding.installed;
    json.object()
        .put("advisory", advisory.id())
        .put("aliases", advisory.aliases())
        .put("cves", advisory.cves())
        .put("severity", advisory.rating().word())
        .put("level", advisory.severity().label())
        .put("summary", advisory.summary())
        .put("name", installed.name())
        .put("source", Finding.source(installed))
        .put("version", installed.version())
        .put("architecture", installed.architecture())
        .put("manager", installed.manager())
        .put("purl", finding.firstCopy.purl())
        .put("path", installed.path())
        .put("paths", List.copyOf(finding.files.keySet()))
        .put("fixed", advisory.fixed())
        .put("images", names(finding.images));
    Double score = advisory.rating().score();
    if (score != null) {
      json.putDecimal("score", score);
    }
    Subscription subscription = advisory.subscription();
    if (subscription != null) {
      json.put("subscription", subscription.name());
      if (subscription.fixed() != null) {
        json.put("fixedWithSubscription", subscription.fixed());
      }
    }
    if (!finding.nonDefaultKernel.isEmpty()) {
      json.put("nonDefaultKernel", names(finding.nonDefaultKernel));
    }
    json.array("inherited");
    finding.origins.forEach((origin, images) ->
        json.object()
            .put("base", origin.base().toString())
            .put("fixedIn", origin.fixedIn() == null ? null : origin.fixedIn().toString())
            .put("images", names(images))
            .endObject());
    json.endArray();
    PackagesReport.addOtherSystem(json, installed);
    json.endObject();
  }

  private List<String> names(BitSet images) {
    return names.computeIfAbsent(
        images, _ -> report.images(images).stream().map(ImageReference::toString).toList());
  }
}
