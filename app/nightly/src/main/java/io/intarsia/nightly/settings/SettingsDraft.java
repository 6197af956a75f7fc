package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes to nightly.toml that are not saved yet. */
public final class SettingsDraft {
  private final Path path;
  private final @Nullable Path variables;
  private final Map<String, String> environment;
  private final @Nullable String hostStore;
  private final EditedFile file;
  private final TomlEditor editor;
  private final List<String> changed = new ArrayList<>();

  /**
   * @param environment settings in it are ignored, because the timer's runs will not have them
   * @param hostStore the store in the host's config.toml, or null
   */
  public SettingsDraft(
      Path path,
      @Nullable Path variables,
      Map<String, String> environment,
      @Nullable String hostStore)
      throws IOException {
    this.path = path.toAbsolutePath().normalize();
    this.variables = variables;
    this.environment = new HashMap<>(environment);
    this.environment.keySet().removeIf(name -> name.matches("(?i)INTARSIA_(STORE|BACKUP_.*)"));
    this.hostStore = hostStore;
    this.file = new EditedFile(path);
    this.editor = new TomlEditor(path, file.text());
  }

  public Path path() {
    return path;
  }

  /** The settings that the job would have. */
  public NightlySettings settings() {
    return withoutHostStore().withHostStore(hostStore);
  }

  private NightlySettings withoutHostStore() {
    return new NightlySettings(path, editor.parsed().found, variables, environment);
  }

  /** Changes a general setting; an empty value removes it. */
  public void set(Key key, String value) throws LibraryException {
    set(null, key, value.isEmpty() ? List.of() : List.of(value));
  }

  /**
   * Changes a setting, unless it already has these values.
   *
   * @param vm null for a general setting
   * @param given none to remove the setting
   */
  public void set(@Nullable Vm vm, Key key, List<String> given) throws LibraryException {
    String name = (vm == null ? "" : "vm." + vm.name() + ".") + key.text();
    List<String> values = normalized(vm, key, given);
    NightlySettings before = settings();
    boolean isSkip = vm != null && key == Key.SKIP;
    boolean isInForce =
        vm == null
            ? values.equals(before.values(key))
            : isSkip && values.equals(List.of(before.get(key, vm)));
    if (isInForce && !hasInvalidValue(key)) {
      return;
    }
    if (key == Key.MIRROR && values.stream().anyMatch(value -> value.matches("\\w+://.*"))) {
      throw new LibraryException(
          "a mirror cannot be a URL; define a remote with 'rclone config', and enter its name and a path, such as s3:bucket/vms");
    }
    String text = editor.text();
    editor.set(vm, key, isSkip && values.equals(before.values(key)) ? List.of() : values);
    String override = withoutHostStore().overridingSource(key, vm);
    if (override != null && !isInForce) {
      throw new LibraryException(
          "%s is set in %s, which overrides %s; change or remove it there"
              .formatted(name, override, path));
    }
    if (!editor.text().equals(text)) {
      changed.add(name);
    }
  }

  /** The default is then in force, and must replace the value if it is asked for. */
  private boolean hasInvalidValue(Key key) {
    TomlFile parsed = editor.parsed();
    return parsed.positions.stream()
        .filter(at -> at.name() != null && Key.named(at.name()) == key)
        .anyMatch(parsed::hasProblem);
  }

  private static List<String> normalized(@Nullable Vm vm, Key key, List<String> given)
      throws LibraryException {
    if (given.isEmpty()) {
      return given;
    }
    if (vm == null && key.scope == Key.Scope.VM) {
      throw new LibraryException("specify a VM, as in vm.db." + key.text());
    }
    if (vm != null && key.scope == Key.Scope.JOB) {
      throw new LibraryException(key.text() + " applies to the whole job, not to one VM");
    }
    Assignments checked = Assignments.withAbsolutePaths();
    checked.add(null, key, key.text(), given, "invalid setting");
    if (!checked.problems.isEmpty()) {
      throw new LibraryException(checked.problems.getFirst());
    }
    return checked.valid.getFirst().values();
  }

  /** Gives a VM the table of its former name, unless it has one. Returns whether it did. */
  public boolean renameTable(String former, Vm vm) throws LibraryException {
    if (hasTable(vm) || !hasTable(new Vm("", former))) {
      return false;
    }
    editor.renameTable(former, vm);
    changed.add("vm." + vm.name());
    return true;
  }

  /** Whether the file mentions a VM. */
  public boolean hasTable(Vm vm) {
    return !editor.table(vm).isEmpty();
  }

  /** The names of the settings that differ from the file. */
  public List<String> changed() {
    return changed.stream().distinct().toList();
  }

  public boolean hasChanged(Key key) {
    return changed.contains(key.text());
  }

  /** Checks that the draft is valid and can be saved. */
  public void check() throws IOException {
    if (!editor.parsed().found.problems.isEmpty()) {
      // The draft's line numbers are not those that the user sees.
      throw new LibraryException(
          "nothing was changed, because "
              + String.join(
                  "; ",
                  TomlFile.read(path).problems.stream().map(SettingsProblem::sentence).toList()));
    }
    if (!changed.isEmpty()) {
      file.requireWritable();
    }
  }

  public void save() throws IOException {
    check();
    if (!changed.isEmpty()) {
      file.save(editor.text(), EditedFile.PRIVATE);
    }
  }
}
