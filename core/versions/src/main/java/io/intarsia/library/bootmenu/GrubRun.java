package io.intarsia.library.bootmenu;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of a GRUB script, from its first line until it boots. */
final class GrubRun {
  private static final int MAX_DEPTH = 60;

  /** These change no variable, entry or readable device. Each may succeed or fail. */
  private static final Set<String> HARMLESS =
      Set.of(
          ("background_color background_image badram clear cpuid cryptomount cutmem devicetree"
                  + " drivemap echo insmod keymap keystatus loadfont parttool password"
                  + " password_pbkdf2 play serial sleep terminal terminal_input terminal_output"
                  + " terminfo tpm_record_pcrs")
              .split(" "));

  private final Grub grub;
  private final Branches branches;
  private final Grub.Selection selection;
  private final GrubVariables variables;
  private final GrubFiles files;
  private final GrubEnvironment environment;
  private final GrubMenu menu;
  private final GrubKernel kernel;
  private final Map<String, List<Statement>> functions = new HashMap<>();
  private String title = "";
  private boolean hasLoaderEntries;
  private boolean hasFallback;
  private boolean hasEnded;
  private int depth;

  private enum Status {
    SUCCESS,
    FAILURE,
    UNKNOWN
  }

  GrubRun(
      Grub grub,
      Branches branches,
      BootDevices devices,
      GrubFiles.Location home,
      Grub.Selection selection) {
    this.grub = grub;
    this.branches = branches;
    this.selection = selection;
    this.variables = new GrubVariables(branches);
    this.files = new GrubFiles(devices, home, variables, branches);
    this.environment = new GrubEnvironment(files, variables, branches);
    this.menu = new GrubMenu(branches);
    this.kernel = new GrubKernel(branches);
  }

  /** Null if nothing boots. */
  @Nullable BootEntry boot() throws IOException {
    openMenu(variables.get("prefix") + "/grub.cfg");
    if (hasFallback) {
      boolean isComplete = !kernel.files().isEmpty();
      for (String file : kernel.files()) {
        isComplete &= files.test("-f", file);
      }
      if (!isComplete) {
        branches.notUnderstood("it may use a fallback entry");
      }
    }
    return kernel.entry();
  }

  /** Why the finished run has loaded no kernel; null if it may have loaded one. */
  BootMenu.@Nullable Failure failure() throws IOException {
    if (kernel.entry() == null) {
      BootMenu.Failure search = files.lastFailedSearch();
      boolean isUnderstood =
          branches.unknown() == null || Grub.NO_SYSTEM.equals(branches.unknown());
      return search == null && isUnderstood
          ? new BootMenu.Failure(false, "starts no entry with a kernel")
          : search;
    }
    for (String file : kernel.files()) {
      BootMenu.Failure failure = files.whyMissing(file);
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  /** Runs a file, and then the default of the entries that it defines. */
  private void openMenu(String file) throws IOException {
    menu.clear();
    source(file);
    while (!hasEnded) {
      String path = selection == Grub.Selection.FIRST ? "" : variables.get("default");
      if (!GrubVariables.isKnown(path) || path.contains(">>")) {
        branches.notUnderstood("the default entry");
      }
      String[] names = path.split(">", 2);
      GrubMenu.Item item = menu.select(names[0]);
      kernel.loadLinux(List.of());
      if (item != null) {
        enter(item, names.length > 1 ? names[1] : "");
      }
      hasEnded |= item == null || item.kind() != GrubMenu.Kind.SUBMENU || kernel.entry() != null;
    }
  }

  private void enter(GrubMenu.Item item, String innerDefault) throws IOException {
    hasFallback |= !variables.get("fallback").isEmpty();
    title = item.title();
    if (item.kind() == GrubMenu.Kind.SUBMENU) {
      variables.enterMenu();
      menu.clear();
    }
    variables.set("default", innerDefault);
    call(item.body(), item.arguments());
  }

  private void source(String file) throws IOException {
    String outer = variables.get("config_directory");
    String full = file.startsWith("(") ? file : "(" + variables.get("root") + ")" + file;
    variables.set("config_directory", full.substring(0, Math.max(0, full.lastIndexOf('/'))));
    run(grub.parse(files.text(file)));
    variables.set("config_directory", outer);
  }

  private void call(List<Statement> body, List<String> arguments) throws IOException {
    List<String> outer = variables.swapArguments(arguments);
    run(body);
    variables.swapArguments(outer);
  }

  private Status run(List<Statement> statements) throws IOException {
    if (++depth > MAX_DEPTH) {
      throw new LibraryException("the script is nested too deeply");
    }
    Status status = Status.UNKNOWN;
    for (int i = 0; i < statements.size() && !hasEnded; i++) {
      branches.spend(0);
      status = Status.UNKNOWN;
      switch (statements.get(i)) {
        case Statement.Command(var words, var block) ->
            status = run(variables.expand(words), block);
        case Statement.If(var condition, var then, var otherwise) -> {
          Status result = run(condition);
          boolean holds = result == Status.UNKNOWN ? branches.either() : result == Status.SUCCESS;
          run(holds ? then : otherwise);
        }
        case Statement.For loop -> repeat(loop);
        case Statement.Unsupported(String what) -> branches.notUnderstood(what);
      }
    }
    depth--;
    return status;
  }

  private Status run(List<String> words, @Nullable List<Statement> block) throws IOException {
    String name = words.isEmpty() ? "" : words.getFirst();
    List<String> arguments = words.isEmpty() ? words : words.subList(1, words.size());
    if (block != null) {
      define(name, arguments, block);
      return Status.UNKNOWN;
    }
    if (name.equals("!") && arguments.indexOf("!") != 0) {
      Status status = run(arguments, null);
      return status == Status.UNKNOWN ? status : status(status == Status.FAILURE);
    }
    if (name.equals("test") || (name.equals("[") && words.getLast().equals("]"))) {
      int end = arguments.size() - (name.equals("[") ? 1 : 0);
      return status(new GrubCondition(files, branches).holds(arguments.subList(0, end)));
    }
    return switch (name) {
      case "true", "false" -> status(name.equals("true"));
      case "search" -> files.search(arguments) ? Status.SUCCESS : Status.UNKNOWN;
      default -> {
        if (!HARMLESS.contains(name) && !execute(name, arguments)) {
          branches.notUnderstood("the command " + Branches.quote(name));
        }
        yield Status.UNKNOWN;
      }
    };
  }

  private static Status status(boolean isSuccess) {
    return isSuccess ? Status.SUCCESS : Status.FAILURE;
  }

  private void repeat(Statement.For loop) throws IOException {
    for (String value : variables.expand(loop.values())) {
      if (!GrubVariables.isKnown(value)) {
        branches.notUnderstood("a loop");
      }
      variables.set(loop.variable(), value);
      run(loop.body());
    }
  }

  private void define(String name, List<String> arguments, List<Statement> block) {
    switch (name) {
      case "menuentry", "hiddenentry" -> menu.add(GrubMenu.Kind.ENTRY, arguments, block);
      case "submenu" -> menu.add(GrubMenu.Kind.SUBMENU, arguments, block);
      case "function" -> functions.put(String.join(" ", arguments), block);
      default -> branches.notUnderstood("the command " + Branches.quote(name));
    }
  }

  /** Returns false if the command is not understood. */
  private boolean execute(String name, List<String> arguments) throws IOException {
    String first = argument(arguments, 0);
    switch (name) {
      case "set" -> assign(first);
      case "unset" -> variables.set(first, "");
      case "export" -> arguments.forEach(variables::export);
      case "increment", "decrement" -> variables.set(first, GrubVariables.UNKNOWN);
      case "hwmatch" -> variables.set("match", GrubVariables.UNKNOWN);
      case "load_env" -> environment.load(arguments);
      case "save_env" -> environment.save(arguments);
      case "search.file", "search.fs_label", "search.fs_uuid" ->
          files.search(name.substring("search.".length()), first, argument(arguments, 1));
      case "btrfs-mount-subvol" ->
          files.mountSubvolume(argument(arguments, 1), argument(arguments, 2));
      case "source", "." -> source(first);
      case "normal" ->
          openMenu(arguments.isEmpty() ? variables.get("prefix") + "/grub.cfg" : first);
      case "configfile" -> {
        variables.enterMenu();
        openMenu(first);
      }
      case "linux", "linux16", "linuxefi" -> kernel.loadLinux(arguments);
      case "initrd", "initrd16", "initrdefi" -> kernel.loadInitramfs(arguments);
      case "multiboot", "multiboot2" -> kernel.chain(BootEntry.OTHER);
      case "module", "module2" -> kernel.loadModule(arguments);
      case "chainloader" -> kernel.chain(BootEntry.chainLoading(first, title));
      case "boot" -> hasEnded = true;
      case "blscfg", "bls_import" -> {
        return importEntries() && arguments.isEmpty();
      }
      case "fwsetup" -> {
        return first.equals("--is-supported");
      }
      default -> {
        List<Statement> function = functions.get(name);
        if (function != null) {
          call(function, arguments);
        } else if (name.contains("=")) {
          assign(name);
        } else {
          return name.equals("load_video"); // often copied without its definition
        }
      }
    }
    return true;
  }

  private static String argument(List<String> arguments, int index) {
    return index < arguments.size() ? arguments.get(index) : GrubVariables.UNKNOWN;
  }

  private void assign(String assignment) {
    String[] pair = assignment.split("=", 2);
    variables.set(pair[0], pair.length > 1 ? pair[1] : GrubVariables.UNKNOWN);
  }

  /** Finding no entries counts as a failure, because they may be somewhere else. */
  private boolean importEntries() throws IOException {
    String chosen = variables.get("blsdir");
    for (String path :
        List.of(chosen.isEmpty() ? "/loader/entries" : chosen, "/boot/loader/entries")) {
      GrubFiles.Location directory = files.locate(path);
      if (directory == null || hasLoaderEntries) {
        return false;
      }
      if (directory.device().type(directory.path()) != null) {
        List<LoaderEntry> entries = grub.loaderEntries(directory);
        menu.addLoaderEntries(entries, variables);
        hasLoaderEntries = true;
        return !entries.isEmpty();
      }
    }
    return false;
  }
}
