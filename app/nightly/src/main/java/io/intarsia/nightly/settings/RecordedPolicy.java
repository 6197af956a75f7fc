package io.intarsia.nightly.settings;

import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.backup.NightlyStep;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job's retention settings, as the store has recorded them. Specified in
 * docs/internals/formats/nightly.md.
 *
 * @param rules the settings that decide what is kept, without those that have their defaults
 * @param vms the UUIDs of VMs that the job is known to have backed up
 */
record RecordedPolicy(String host, String job, List<Setting> rules, Set<String> vms) {
  private static final String INHERITED = "@inherited";
  private static final String VM = "vm";
  private static final String RECEIVED = "received/";

  /** Like any rule that this release does not know, it makes a policy keep every backup. */
  private static final Setting KEEP_ALL = new Setting("keep-all", Values.YES, "");

  private static final List<String> OTHER_KEYS =
      Stream.of(Key.MANUAL_DAYS, Key.TIME_ZONE, Key.SKIP, Key.PUSH).map(Key::text).toList();

  /** The run's own policy. */
  static RecordedPolicy of(NightlyRun run) {
    List<Setting> rules = new ArrayList<>(rules(run.settings()));
    if (run.failures().stream().anyMatch(step -> step.name().equals("settings"))) {
      rules.add(KEEP_ALL);
    }
    Set<String> vms =
        run.steps().stream()
            .filter(step -> step.outcome() != NightlyStep.Outcome.SKIPPED)
            .flatMap(step -> Stream.ofNullable(step.vm()))
            .collect(Collectors.toSet());
    return new RecordedPolicy(
        run.host(), run.isDefaultJob() ? NightlyRun.DEFAULT_JOB : run.job(), rules, vms);
  }

  /** The policy that a run with these settings would record. */
  static RecordedPolicy of(String host, NightlySettings settings) {
    String job = new Setting("", settings.job(), "").value();
    return new RecordedPolicy(host, job, rules(settings.inForce(false)), Set.of());
  }

  /** Keeps every backup of one VM. Each VM has its own ID, so that each needs a preview. */
  static RecordedPolicy ofReceived(String host, String uuid) {
    Setting skipOthers = new Setting(Key.SKIP.text(), Values.YES, "");
    return new RecordedPolicy(host, RECEIVED + uuid, List.of(KEEP_ALL, skipOthers), Set.of(uuid));
  }

  boolean isOfReceived() {
    return job.startsWith(RECEIVED);
  }

  private static List<Setting> rules(List<Setting> settings) {
    return settings.stream()
        .filter(each -> each.key().contains("keep-") || OTHER_KEYS.contains(each.key()))
        .filter(each -> !each.key().endsWith(INHERITED) && !each.source().equals(Setting.DEFAULT))
        .toList();
  }

  /** The policies that a run has inherited. */
  static List<RecordedPolicy> inheritedBy(NightlyRun run) {
    List<RecordedPolicy> found = new ArrayList<>();
    for (Setting each : run.settings()) {
      if (!each.name().endsWith(INHERITED)) {
        continue;
      }
      String name = each.name().substring(0, each.name().length() - INHERITED.length());
      if (name.equals(NightlyRun.JOB_SETTING)) {
        found.add(
            new RecordedPolicy(each.source(), each.value(), new ArrayList<>(), new HashSet<>()));
      } else if (!found.isEmpty() && name.equals(VM)) {
        found.getLast().vms.add(each.value());
      } else if (!found.isEmpty()) {
        found.getLast().rules.add(new Setting(name, each.value(), ""));
      }
    }
    if (!found.isEmpty() && run.mayLackSettings()) {
      found.add(of(run).unknown());
    }
    return found;
  }

  /** The settings that {@link #inheritedBy} reads. */
  List<Setting> asInherited() {
    List<Setting> all = new ArrayList<>(List.of(new Setting(NightlyRun.JOB_SETTING, job, "")));
    all.addAll(rules);
    vms.stream().sorted().forEach(uuid -> all.add(new Setting(VM, uuid, "")));
    all.replaceAll(each -> new Setting(each.name() + INHERITED, each.value(), host));
    return all;
  }

  /** A policy of the same job that keeps every backup. */
  RecordedPolicy unknown() {
    return new RecordedPolicy(host, job, List.of(KEEP_ALL), Set.of());
  }

  RecordedPolicy withVms(Set<String> uuids) {
    return new RecordedPolicy(host, job, rules, uuids);
  }

  /** As {@code HOST:FILE}. */
  String name() {
    return host + ":" + job;
  }

  /** What {@link Key#REPLACE_RETENTION} calls this policy. It changes with the rules. */
  String id() {
    byte[] text = (name() + "\n" + canonicalRules()).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(text).toString().substring(0, 8);
  }

  String canonicalRules() {
    return rules.stream()
        .filter(each -> !each.key().equals(Key.SKIP.text()))
        .map(each -> each.name() + "=" + each.value())
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  NightlySettings parse() {
    Assignments found = new Assignments();
    rules.stream()
        .filter(each -> !each.name().equals(Key.PUSH.text())) // recorded without its secrets
        .forEach(each -> found.add(each.vm(), each.key(), List.of(each.value()), job));
    return new NightlySettings(job, found);
  }

  boolean pushesTo(String destination) {
    String recorded = new Setting("", destination, "").value();
    return rules.stream()
        .anyMatch(each -> each.name().equals(Key.PUSH.text()) && each.value().equals(recorded));
  }
}
