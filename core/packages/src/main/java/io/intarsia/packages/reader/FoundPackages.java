package io.intarsia.packages.reader;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OtherSystem;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.database.DebianCopyright;
import io.intarsia.packages.database.OpkgDatabase;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.LostFileException;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.files.TextFile;
import io.intarsia.packages.language.ImpliedPackage;
import io.intarsia.packages.language.JarIdentity;
import io.intarsia.packages.language.JavaArchive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects packages from files, cached by content. Unreadable files become notes. */
final class FoundPackages {
  private static final int MAX_PACKAGES = 300_000;
  private static final int MAX_NOTES = 100;
  private static final Set<String> DISTRIBUTED = Set.of("dpkg", "rpm", "apk");
  private static final Comparator<InstalledPackage> ORDER =
      Comparator.comparing(InstalledPackage::manager)
          .thenComparing(InstalledPackage::name)
          .thenComparing(InstalledPackage::version)
          .thenComparing(InstalledPackage::architecture)
          .thenComparing(InstalledPackage::path);

  private final Facts facts;
  private final List<InstalledPackage> packages = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private boolean isWhole = true;

  FoundPackages(Facts facts) {
    this.facts = facts;
  }

  /** Adds the packages that a file lists. */
  void read(SystemFile file, String path, PackageFormat format) throws IOException {
    // The same bytes under another name would be read, and cached, as another format.
    boolean isAmbiguous = file.size() == 0 || path.endsWith(".egg");
    read(file, isAmbiguous ? null : file.id(), path, format);
  }

  /** Adds a file's packages, cached under {@code id} unless that is null. */
  void read(SystemFile file, @Nullable String id, String path, PackageFormat format)
      throws IOException {
    InstalledSoftware content = content(facts, file, id, path, format);
    if (content.packages().isEmpty() && content.notes().isEmpty() && JavaArchive.isNamed(path)) {
      // An executable archive was cached under a name that made it look like a program.
      content = content(facts, file, null, path, format);
    }
    if (content.packages().isEmpty() && JavaArchive.isOtherFormat(path, content.notes())) {
      return;
    }
    List<InstalledPackage> named =
        isWhole && content.packages().isEmpty() && content.notes().isEmpty()
            ? ImpliedPackage.at(path)
            : JarIdentity.name(content.packages(), file.name());
    add(path, named, content.notes());
  }

  /** Adds the packages of a file that has other readers too, with a cache for this format. */
  void readAs(String formatName, SystemFile file, String path, PackageFormat format)
      throws IOException {
    InstalledSoftware content = content(facts.ofFormat(formatName), file, file.id(), path, format);
    add(path, content.packages(), content.notes());
  }

  private void add(String path, List<InstalledPackage> named, List<String> problems) {
    for (InstalledPackage each : named) {
      if (packages.size() < MAX_PACKAGES) {
        packages.add(each.withPath(TextFile.printable(path)));
      }
    }
    for (String problem : problems) {
      note(path, problem);
    }
  }

  private InstalledSoftware content(
      Facts cache, SystemFile file, @Nullable String id, String path, PackageFormat format)
      throws IOException {
    byte[] known = id == null ? null : cache.find(id);
    if (known != null) {
      return SoftwareCodec.decode(known);
    }
    List<InstalledPackage> found = new ArrayList<>();
    String problem = null;
    try (ByteSource source = file.open()) {
      format.read(
          source,
          each -> {
            if (found.size() == MAX_PACKAGES) {
              throw new InvalidFileException("too many packages; the limit is " + MAX_PACKAGES);
            }
            found.add(each);
          });
    } catch (InvalidFileException | OutOfRangeException e) {
      problem = e.getMessage();
    } catch (RuntimeException e) {
      problem = "the file is damaged"; // malformed data made a reader fail
    } catch (LostFileException e) {
      lost(path, e);
      return new InstalledSoftware(null, found, List.of(), List.of(), List.of());
    }
    InstalledSoftware software =
        new InstalledSoftware(
            null, found, problem == null ? List.of() : List.of(problem), List.of(), List.of());
    if (id != null) {
      cache.keep(id, SoftwareCodec.encode(software));
    }
    return software;
  }

  /** Whether a file's packages are cached, so that it will not be read. */
  boolean isCached(SystemFile file) throws IOException {
    String id = file.id();
    return id != null && facts.find(id) != null;
  }

  /** Caches that a directory, or a part of one, holds no packages wherever it occurs. */
  void keepEmpty(SystemFile directory) throws IOException {
    String id = directory.id();
    if (id != null) {
      facts.keep(id, new byte[0]);
    }
  }

  int count() {
    return packages.size();
  }

  InstalledPackage get(int index) {
    return packages.get(index);
  }

  void setOrigin(int index, PackageOrigin origin) {
    packages.set(index, packages.get(index).withOrigin(origin));
  }

  /** Whether the packages before index {@code end} include those of a distribution. */
  boolean hasDatabase(int end) {
    return packages.subList(0, end).stream().anyMatch(each -> DISTRIBUTED.contains(each.manager()));
  }

  /** Assigns the packages from index {@code first} on to a system that does not boot. */
  void assign(OtherSystem system, int first) {
    packages.subList(first, packages.size()).replaceAll(each -> each.withSystem(system));
  }

  /** Adds the readable licence files of the packages from index {@code first} on. */
  void readDebianLicences(SystemTree tree, int first) throws IOException {
    for (int i = first; i < packages.size(); i++) {
      InstalledPackage each = packages.get(i);
      String path = "/usr/share/doc/" + each.name() + "/copyright";
      SystemFile file = each.manager().equals("dpkg") ? tree.file(path) : null;
      if (file != null) {
        for (InstalledPackage copyright :
            content(facts, file, file.id(), path, DebianCopyright::read).packages()) {
          packages.set(i, each.withLicence(copyright.licence()));
        }
      }
    }
  }

  /**
   * Adds the details in a directory's control files to the packages from index {@code first} on.
   */
  void readOpkgControls(SystemTree tree, String directory, int first) throws IOException {
    Map<String, SystemFile> files = new HashMap<>();
    tree.list(directory).forEach(file -> files.put(file.name(), file));
    for (int i = first; i < packages.size(); i++) {
      InstalledPackage each = packages.get(i);
      SystemFile file = files.remove(each.name() + ".control");
      if (file != null && file.kind() == SystemFile.Kind.FILE) {
        PackageFormat format = (source, sink) -> OpkgDatabase.readControl(each, source, sink);
        List<InstalledPackage> detailed =
            content(facts, file, null, directory + file.name(), format).packages();
        packages.set(i, detailed.isEmpty() ? each : detailed.getFirst());
      }
    }
    long unlisted = files.keySet().stream().filter(name -> name.endsWith(".control")).count();
    if (unlisted > 0) {
      note(directory, "opkg's status file lacks " + unlisted + " of the packages that are here");
    }
  }

  /** Records that a file is temporarily unavailable. */
  void lost(String path, LostFileException loss) {
    isWhole = false;
    note(path, loss.getMessage());
  }

  void note(String path, @Nullable String problem) {
    if (notes.size() < MAX_NOTES) {
      notes.add(TextFile.printable(path + ": " + problem));
    }
  }

  /** Whether all files were available, so that the result is final. */
  boolean isWhole() {
    return isWhole;
  }

  List<InstalledPackage> packages() {
    return packages.stream().distinct().sorted(ORDER).toList();
  }

  List<String> notes() {
    return packages.size() < MAX_PACKAGES
        ? notes
        : Stream.concat(
                notes.stream(),
                Stream.of("only the first " + MAX_PACKAGES + " packages are listed"))
            .toList();
  }
}
