package io.intarsia.library.bootmenu;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the default entry of GRUB 2 by running its script in every way that it could run. */
public final class Grub {
  /** The cost of parsing a character, which bounds the memory for syntax trees. */
  static final int PARSE_WORK = 20;

  static final String NO_SYSTEM = "it may start no system";

  private final Branches branches = new Branches();
  private final Map<String, List<Statement>> scripts = new HashMap<>();
  private final Map<GrubFiles.Location, List<LoaderEntry>> entries = new HashMap<>();

  /** Which entry to run. */
  public enum Selection {
    DEFAULT,
    FIRST
  }

  private Grub() {}

  /** Runs the {@code grub.cfg} in a directory. */
  public static BootMenu read(
      BootDevices devices, BootDevice device, String directory, Selection selection)
      throws IOException {
    Grub grub = new Grub();
    Branches branches = grub.branches;
    GrubFiles.Location home = new GrubFiles.Location(device, directory);
    Set<BootEntry> defaults = new LinkedHashSet<>();
    BootMenu.Failure failure = null;
    boolean mayLoad = false;
    try {
      do {
        GrubRun run = new GrubRun(grub, branches, devices, home, selection);
        BootEntry entry = run.boot();
        if (!mayLoad) {
          failure = run.failure();
          mayLoad = failure == null;
        }
        if (entry == null) {
          branches.notUnderstood(NO_SYSTEM);
        } else {
          defaults.add(entry);
        }
      } while (branches.next());
    } catch (LibraryException e) {
      branches.notUnderstood(String.valueOf(e.getMessage()));
      failure = null;
    }
    return new BootMenu(List.copyOf(defaults), branches.unknown(), failure);
  }

  List<Statement> parse(String script) throws LibraryException {
    branches.spend(scripts.containsKey(script) ? 0 : script.length() * PARSE_WORK);
    return scripts.computeIfAbsent(script, GrubParser::parse);
  }

  List<LoaderEntry> loaderEntries(GrubFiles.Location directory) throws IOException {
    List<LoaderEntry> found = entries.get(directory);
    if (found == null) {
      found = LoaderEntry.readAll(directory.device(), directory.path());
      for (LoaderEntry entry : found) {
        branches.spend(entry.text().length() * PARSE_WORK);
      }
      entries.put(directory, found);
    }
    return found;
  }
}
