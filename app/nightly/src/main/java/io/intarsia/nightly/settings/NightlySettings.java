package io.intarsia.nightly.settings;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.history.Retention;
import io.intarsia.library.reference.NearestName;
import io.intarsia.nightly.settings.Assignments.Assignment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings in force. Options override variables, and variables override nightly.toml. A wrong
 * setting is left out and becomes a {@link #problems problem}.
 */
public final class NightlySettings {
  /** The usual file of environment variables. */
  public static final Path VARIABLES = Path.of("/etc/default/intarsia-backup");

  private final List<Assignment> all = new ArrayList<>();
  private final List<Assignment> ofFile;
  private final List<String> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> requiredVms = new LinkedHashMap<>();
  private final List<StaleTable> staleTables = new ArrayList<>();
  private final Map<String, String> environment;
  private final List<String> inherited = new ArrayList<>();
  private final String job;
  private final Map<Vm, VmSettings> byVm = new ConcurrentHashMap<>();
  private volatile JobSettings general;
  private volatile OtherJobs otherJobs = new OtherJobs(this, "", List.of(), List.of());

  /**
   * Reads the settings. A missing file is empty.
   *
   * @param variables a file like /etc/default/intarsia-backup, or null
   */
  public NightlySettings(Path toml, @Nullable Path variables, Map<String, String> environment) {
    this(toml, TomlFile.read(toml), variables, environment);
  }

  NightlySettings(
      Path toml, Assignments inToml, @Nullable Path variables, Map<String, String> environment) {
    Variables read = new Variables(variables, environment);
    this.environment = read.environment;
    this.job = job(toml, variables);
    inherited.addAll(read.inherited);
    add(inToml);
    this.ofFile = List.copyOf(all);
    add(read.found);
    for (Assignment earlier : ofFile) {
      read.found.valid.stream()
          .filter(later -> isSameSetting(earlier, later))
          .reduce((_, last) -> last)
          .filter(later -> !later.values().equals(earlier.values()) && !later.key().isList())
          .ifPresent(later -> resolve(earlier, later));
    }
    this.general = JobSettings.parse(this);
  }

  /** Some settings of another job. */
  NightlySettings(String job, Assignments recorded) {
    this.job = job;
    this.environment = Map.of();
    this.ofFile = List.of();
    add(recorded);
    this.general = JobSettings.parse(this);
  }

  private static String job(Path toml, @Nullable Path variables) {
    String job = toml.toAbsolutePath().normalize().toString();
    Path file = variables == null ? VARIABLES : variables.toAbsolutePath().normalize();
    return file.equals(VARIABLES) ? job : job + "+" + file;
  }

  /** The name that identifies this job: its settings file, and any unusual variables file. */
  public String job() {
    return job;
  }

  /** The one or two files in the name of a {@link #job}. */
  public static List<Path> files(String job) {
    return Stream.of(job.split("\\+(?=/)", 2)).map(Path::of).toList();
  }

  /** The command {@code nightly} for this job, without the program's name. */
  public List<String> command(List<String> arguments) {
    List<String> words = new ArrayList<>(List.of("nightly"));
    if (!job.equals(NightlyRun.DEFAULT_JOB)) {
      List<Path> files = files(job);
      words.add("--config=" + files.getFirst());
      files.stream().skip(1).forEach(file -> words.add("--env-file=" + file));
    }
    words.addAll(arguments);
    return words;
  }

  /** Says which line of which file gives a VM a setting. */
  public String lineFor(Vm vm, Key key, List<String> values) {
    String value =
        key.isList()
            ? values.stream().map(TomlEditor::quoted).collect(Collectors.joining(", ", "[", "]"))
            : TomlEditor.value(key, values);
    return "the line %s = %s under %s in %s"
        .formatted(key.text(), value, TomlEditor.header(vm), files(job).getFirst());
  }

  /** The {@link #command} as a user would type it. */
  public String commandLine(String... arguments) {
    return command(List.of(arguments)).stream()
        .map(ShellQuoting::of)
        .collect(Collectors.joining(" ", "intarsia ", ""));
  }

  /** A warning if the caller's environment has variables that a scheduled run lacks, or null. */
  public @Nullable String environmentWarning() {
    return inherited.isEmpty()
        ? null
        : "a scheduled run does not inherit %s from your shell; set what it needs in %s"
            .formatted(
                String.join(", ", inherited),
                job.equals(NightlyRun.DEFAULT_JOB) ? VARIABLES : "a file for --env-file");
  }

  private static boolean isSameSetting(Assignment one, Assignment other) {
    return one.key() == other.key() && Objects.equals(one.vm(), other.vm());
  }

  /** Whichever of two retention counts was meant, the larger one loses nothing. */
  private void resolve(Assignment ofFile, Assignment ofVariable) {
    Key key = ofFile.key();
    boolean keepsMore =
        (Key.KEEP.contains(key) || Key.PUSH_KEEP.contains(key))
            && number(ofFile.values().getFirst()) > number(ofVariable.values().getFirst());
    if (keepsMore) {
      all.remove(ofFile);
      all.add(ofFile);
    }
    warnings.add(
        "%s is set in both %s and %s; the %s applies"
            .formatted(
                name(ofFile),
                ofFile.source(),
                ofVariable.source(),
                keepsMore ? "first" : "second"));
  }

  private void add(Assignments found) {
    all.addAll(found.valid);
    problems.addAll(found.problems);
    found.requiredVms.forEach(requiredVms::putIfAbsent);
  }

  /** Overrides a general setting. */
  public void set(Key key, String value, String source) {
    Assignments found = new Assignments();
    found.add(null, key, key.text(), List.of(value), source);
    add(found);
    general = JobSettings.parse(this);
    byVm.clear();
  }

  /** Uses the store of the host's config.toml, if there is one, unless the job names its own. */
  public NightlySettings withHostStore(@Nullable String hostStore) {
    if (hostStore != null && !isSet(Key.STORE)) {
      set(Key.STORE, hostStore, "config.toml");
    }
    return this;
  }

  public JobSettings general() {
    return general;
  }

  public JobStoreSettings store() {
    return general.store();
  }

  public VmSettings of(Vm vm) {
    return byVm.computeIfAbsent(vm, _ -> VmSettings.parse(this, vm));
  }

  /** Notes a mistake that was found elsewhere. */
  public void addProblem(String text) {
    problems.add(text);
  }

  public void addWarning(String text) {
    warnings.add(text);
  }

  /** The names and UUIDs that have settings of their own. */
  public List<String> vmTables() {
    return List.copyOf(requiredVms.keySet());
  }

  public List<StaleTable> staleTables() {
    return List.copyOf(staleTables);
  }

  private List<Assignment> table(String name) {
    return all.stream().filter(each -> name.equals(each.vm())).toList();
  }

  private String stale(String name, String message, @Nullable Vm renamed) {
    List<Key> keys = table(name).stream().map(Assignment::key).toList();
    boolean skips = renamed != null && isOn(Key.SKIP, new Vm(renamed.uuid(), name));
    staleTables.add(new StaleTable(name, keys, message, renamed, skips));
    return message;
  }

  /** Whether the table itself sets {@code skip = true}. */
  public boolean tableSkips(String name) {
    return table(name).stream()
        .anyMatch(each -> each.key() == Key.SKIP && each.values().contains(Values.YES));
  }

  /** Reports that the table of a deleted VM now applies to a new VM of the same name. */
  public void warnOfInheritance(String name) {
    String text =
        "the new VM '%s' inherits the settings of an earlier VM of that name".formatted(name);
    if (tableSkips(name)) {
      String remedy =
          "remove the settings, or confirm them with 'nightly --set vm.%s.skip=true'"
              .formatted(name);
      warnings.add(stale(name, text + ", so it is not backed up; " + remedy, null));
    } else {
      warnings.add(text + "; check them in " + requiredVms.get(name));
    }
  }

  /** Applies the table of a VM's former name to the VM. */
  public void follow(String former, Vm vm) {
    boolean hasOwn = vmTables().stream().anyMatch(vm::is);
    String text =
        "the VM '%s' is now named '%s'; update its settings before another VM takes the old name"
            .formatted(former, vm.name());
    warnings.add(stale(former, text, hasOwn ? null : vm));
    requiredVms.putIfAbsent(vm.name(), Objects.requireNonNull(requiredVms.remove(former)));
    all.replaceAll(each ->
        former.equals(each.vm())
            ? new Assignment(vm.name(), each.key(), each.values(), each.source())
            : each);
    byVm.clear();
  }

  /**
   * Applies a table that may mean either of two VMs, so that neither loses anything.
   *
   * @param owner the VM that had the name; the holder if that one is gone
   * @param holder the VM that has the name now
   */
  public void distrust(String name, Vm owner, Vm holder) {
    String text =
        ("the name '%s' has passed to another VM, so its settings skip and exclude nothing, and all"
                + " backups of %s are kept; to apply them to the VM now named '%s', rename their"
                + " table to [vm.%s]")
            .formatted(
                name, owner.equals(holder) ? "that VM" : "both VMs", owner.name(), owner.uuid());
    // A click must not make a VM inherit the skip of a deleted one.
    boolean isLeftover = owner.equals(holder) && isOn(Key.SKIP, new Vm("", name));
    warnings.add(stale(name, text, isLeftover ? null : owner));
    String source = Objects.requireNonNull(requiredVms.remove(name));
    List<Assignment> table = table(name);
    all.removeAll(table);
    for (Vm vm : List.of(owner, holder)) {
      for (Assignment each : table) {
        boolean applies =
            switch (each.key()) {
              case SKIP -> each.values().contains(Values.NO);
              case EXCLUDE_DISKS -> false;
              case DROP -> each.values().isEmpty();
              default -> vm.equals(owner);
            };
        if (applies) {
          all.add(new Assignment(vm.uuid(), each.key(), each.values(), each.source()));
        }
      }
      // The run records these, so that other jobs and a recovered host keep everything too.
      Key.KEEP.forEach(key -> all.add(new Assignment(vm.uuid(), key, List.of("0"), source)));
    }
    byVm.clear();
  }

  /**
   * Checks that the settings name only VMs that exist. A misspelled name could cost a VM the
   * backups that its table was to keep, unless the table only skips it.
   *
   * @param known the VMs of this host, and those of other hosts that use the store
   * @param seen the tables that have matched a VM before, and so are not misspelled
   */
  public void checkVms(List<Vm> known, Set<String> seen) {
    List<String> names = known.stream().map(Vm::name).toList();
    requiredVms.forEach((vm, source) -> {
      if (known.stream().anyMatch(each -> each.is(vm))) {
        return;
      }
      String text = "there is no VM '" + vm + "'";
      boolean onlySkips =
          table(vm).stream().map(Assignment::key).toList().equals(List.of(Key.SKIP))
              && isOn(Key.SKIP, new Vm("", vm));
      if (seen.contains(vm)) {
        warnings.add(stale(vm, text + " any more; you can remove its settings", null));
      } else if (onlySkips) {
        warnings.add(stale(vm, text + " to skip" + NearestName.question(vm, names), null));
      } else {
        problems.add(stale(vm, source + ": " + text + NearestName.question(vm, names), null));
      }
    });
    for (Assignment each : all) {
      String vm = each.vm();
      if (vm != null && !requiredVms.containsKey(vm) && known.stream().noneMatch(it -> it.is(vm))) {
        warnings.add(each.source() + ": --exclude " + vm + " does not match any VM to back up");
      }
    }
  }

  /** Checks that a general {@code skip} leaves some VM of this host to back up. */
  public void checkSkipped(List<Vm> own) {
    if (isOn(Key.SKIP) && !own.isEmpty() && own.stream().allMatch(vm -> isOn(Key.SKIP, vm))) {
      problems.add(source(Key.SKIP) + ": skip is outside a [vm.NAME] table, so no VM is backed up");
    }
  }

  /**
   * Checks that {@code exclude-disks} leaves a VM something to back up. An unknown disk is only a
   * warning, because it may be detached for a while. So is anything about the option {@code
   * --exclude} in a variable, as it is for {@code backup}.
   *
   * @param targets the VM's disks
   */
  public void checkExcludedDisks(Vm vm, List<String> targets) {
    List<Assignment> exclusions = own(Key.EXCLUDE_DISKS, vm);
    for (Assignment each : exclusions) {
      each.values().stream()
          .filter(disk -> !targets.contains(disk) && !StoredMachine.EXCLUDABLE_FILES.contains(disk))
          .forEach(disk ->
              warnings.add("%s: %s has no disk '%s'".formatted(each.source(), vm.name(), disk)));
    }
    if (!targets.isEmpty() && list(Key.EXCLUDE_DISKS, vm).containsAll(targets)) {
      (ofFile.contains(exclusions.getFirst()) ? problems : warnings)
          .add(
              "%s: every disk of %s is excluded; to leave the VM out, use skip"
                  .formatted(exclusions.getFirst().source(), vm.name()));
    }
  }

  /** From now on, the policies also keep what other jobs keep. */
  public void respect(OtherJobs jobs) {
    otherJobs = jobs;
  }

  public OtherJobs otherJobs() {
    return otherJobs;
  }

  /** Those of some VMs that are not skipped. */
  public List<Vm> included(List<Vm> vms) {
    return vms.stream().filter(vm -> !isOn(Key.SKIP, vm)).toList();
  }

  /** What is wrong, each with its file and line or its variable. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The environment of the job's commands, which selects the store. */
  public Map<String, String> environment() {
    Map<String, String> whole = new HashMap<>(environment);
    whole.put("INTARSIA_STORE", get(Key.STORE));
    return whole;
  }

  /** The assignments that apply to a VM or, for null, to the job. The last one counts. */
  private List<Assignment> find(Key key, @Nullable Vm vm) {
    List<Assignment> own = own(key, vm);
    return own.isEmpty()
        ? all.stream().filter(each -> each.key() == key && each.vm() == null).toList()
        : own;
  }

  private List<Assignment> own(Key key, @Nullable Vm vm) {
    return all.stream()
        .filter(each -> each.key() == key && vm != null && each.vm() != null && vm.is(each.vm()))
        .toList();
  }

  public boolean isSet(Key key) {
    return !find(key, null).isEmpty();
  }

  /** Whether a VM has this setting, of its own or from the job. */
  public boolean isSet(Key key, Vm vm) {
    return !find(key, vm).isEmpty();
  }

  public boolean isDefault(Key key) {
    return get(key).equals(key.defaultValue);
  }

  /** The file and line, or the variable, of a general setting. */
  public String source(Key key) {
    return isSet(key) ? find(key, null).getLast().source() : Setting.DEFAULT;
  }

  public String get(Key key) {
    return get(key, null);
  }

  String get(Key key, @Nullable Vm vm) {
    List<Assignment> found = find(key, vm);
    return found.isEmpty() ? key.defaultValue : String.join(", ", found.getLast().values());
  }

  public List<String> list(Key key, @Nullable Vm vm) {
    return find(key, vm).stream().flatMap(each -> each.values().stream()).distinct().toList();
  }

  /** The stores of {@link Key#PUSH}, or the remotes of {@link Key#MIRROR}. */
  public List<String> destinations(Key key) {
    List<String> values = isSet(key) ? find(key, null).getLast().values() : List.of();
    return values.stream().filter(value -> !value.isEmpty()).distinct().toList();
  }

  /** The values of a general setting of any kind; none if it is empty. */
  public List<String> values(Key key) {
    if (key.hasDestinations()) {
      return destinations(key);
    }
    if (key.isList()) {
      return list(key, null);
    }
    return get(key).isEmpty() ? List.of() : List.of(get(key));
  }

  /** The variable that takes precedence over the file, or null. */
  @Nullable String overridingSource(Key key, @Nullable Vm vm) {
    List<Assignment> found = vm == null ? find(key, null) : own(key, vm);
    return found.isEmpty() || ofFile.contains(found.getLast()) ? null : found.getLast().source();
  }

  /** Whether a setting is neither empty nor {@code no}. */
  public boolean isOn(Key key, @Nullable Vm vm) {
    return !get(key, vm).isEmpty() && !get(key, vm).equals(Values.NO);
  }

  public boolean isOn(Key key) {
    return isOn(key, null);
  }

  @Nullable String optional(Key key) {
    return isOn(key) ? get(key) : null;
  }

  Duration duration(Key key, @Nullable Vm vm) {
    return Durations.parse(get(key, vm));
  }

  /** The policy to apply to a VM; {@link Retention#NOTHING} keeps every backup. */
  public Retention retention(Vm vm) {
    return otherJobs.kept(vm).retention();
  }

  /** A VM's own rules replace the general policy as a whole. A wrong setting suspends both. */
  Kept ownKept(Vm vm) {
    boolean hasOwn = Key.KEEP.stream().anyMatch(key -> !own(key, vm).isEmpty());
    var counts = Key.KEEP.stream().map(key -> hasOwn && own(key, vm).isEmpty() ? "" : get(key, vm));
    return new Kept(retention(counts), number(get(Key.MANUAL_DAYS, vm)));
  }

  /** For how many days a VM's manual backups are kept, by this job or by another. */
  public int manualDays(Vm vm) {
    return otherJobs.kept(vm).manualDays();
  }

  /** Like {@link #manualDays}, for all VMs in one of the stores that {@link Key#PUSH} names. */
  public int pushManualDays(String destination) {
    return otherJobs.pushed(destination).manualDays();
  }

  /** A VM's policy in words, such as {@code 7 daily, 4 weekly}. */
  public String retentionText(Vm vm) {
    return problems.isEmpty() ? otherJobs.kept(vm).text() : "all (wrong setting)";
  }

  /** The policy for one of the stores that {@link Key#PUSH} names. */
  public Retention pushRetention(String destination) {
    return otherJobs.pushed(destination).retention();
  }

  Kept ownPushed() {
    return new Kept(retention(Key.PUSH_KEEP.stream().map(this::get)), number(get(Key.MANUAL_DAYS)));
  }

  private Retention retention(Stream<String> values) {
    int[] counts = values.mapToInt(NightlySettings::number).toArray();
    return problems.isEmpty()
        ? Retention.of(rule -> counts[Retention.RULES.indexOf(rule)])
            .in(Retention.zone(get(Key.TIME_ZONE)))
        : Retention.NOTHING;
  }

  private static int number(String value) {
    return value.isEmpty() ? 0 : Integer.parseInt(value);
  }

  /** The settings in force. Commands and the URLs of monitoring services may hold credentials. */
  public List<Setting> inForce(boolean withCommands) {
    Map<String, Setting> shown = new LinkedHashMap<>();
    String source = job.equals(NightlyRun.DEFAULT_JOB) ? Setting.DEFAULT : "command line";
    shown.put(NightlyRun.JOB_SETTING, new Setting(NightlyRun.JOB_SETTING, job, source));
    for (Key key : Key.values()) {
      if (key.hasDestinations() && !destinations(key).isEmpty()) {
        for (String to : destinations(key)) {
          shown.put(
              key.text() + " " + to, new Setting(key.text(), withoutSecrets(to), source(key)));
        }
      } else if (isSet(key) || (!key.defaultValue.isEmpty() && isRelevant(key))) {
        String value = key.isList() ? String.join(", ", list(key, null)) : get(key);
        shown.put(
            key.text(), new Setting(key.text(), shown(key, value, withCommands), source(key)));
      }
    }
    for (Assignment each : all) {
      if (each.vm() != null) {
        List<String> values =
            each.key().isList() ? list(each.key(), new Vm("", each.vm())) : each.values();
        String value = shown(each.key(), String.join(", ", values), withCommands);
        shown.put(name(each), new Setting(name(each), value, each.source()));
      }
    }
    return List.copyOf(shown.values());
  }

  private boolean isRelevant(Key key) {
    return switch (key) {
      case PUSH_VERIFY -> isOn(Key.PUSH);
      case MIRROR_VERIFY -> isOn(Key.MIRROR);
      case TEST_BOOT_TIMEOUT, TEST_BOOT_KVM -> isOn(Key.TEST_BOOT);
      case SMTP -> isOn(Key.MAIL);
      case NOTIFY -> isOn(Key.MAIL) || isOn(Key.WEBHOOK);
      default -> key != Key.SKIP;
    };
  }

  private static String name(Assignment each) {
    return Setting.nameOf(each.vm(), each.key().text());
  }

  private String shown(Key key, String value, boolean withCommands) {
    boolean isHidden = key.isSecret() && !(withCommands && key.isCommand()) && !value.isEmpty();
    return isHidden ? "(hidden)" : withoutSecrets(value);
  }

  /** Hides the secrets that the job knows of, in text that others may read. */
  public String withoutSecrets(String text) {
    // An rclone remote may have credentials as parameters, as in :s3,secret_access_key=abc:bucket.
    String safe = text;
    List<String> remotes = new ArrayList<>(destinations(Key.MIRROR));
    remotes.addAll(values(Key.RECOVER_FROM));
    for (String remote : remotes) {
      safe = safe.replace(remote, remote.replaceFirst(",.*=.*:", ",...:"));
    }
    String token = environment.getOrDefault("INTARSIA_TOKEN", "");
    for (String secret : List.of(token, get(Key.WEBHOOK), get(Key.PING_FAILURE), get(Key.PING))) {
      safe = secret.isEmpty() ? safe : safe.replace(secret, "...");
    }
    return safe;
  }
}
