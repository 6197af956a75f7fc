package io.intarsia.command;

import io.intarsia.catalog.Gap;
import io.intarsia.command.report.NotExaminedKeys;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.plan.TooLargeException;
import io.intarsia.library.coverage.Question;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The parts of versions that a command's result does not cover, and the warnings about them. */
public final class UnexaminedParts {

  private final Intarsia program;
  private final LibraryServices library;
  private final Set<Unexamined> parts = new LinkedHashSet<>();
  private final Set<Gap> gaps = new HashSet<>();

  public UnexaminedParts(Intarsia program, LibraryServices library) {
    this.program = program;
    this.library = library;
  }

  /** Adds those of a whole version. */
  public UnexaminedParts of(ImageReference version) throws IOException {
    parts.addAll(library.coverage().ofVersion(version));
    return this;
  }

  /** Adds those that may affect a path. */
  public UnexaminedParts of(PathReference path) throws IOException {
    parts.addAll(library.coverage().ofPath(path));
    return this;
  }

  public UnexaminedParts of(List<Unexamined> found) {
    parts.addAll(found);
    return this;
  }

  /** Adds those of one image, or of all images if it is null. */
  public UnexaminedParts ofImages(
      @Nullable String image, boolean allVersions, Predicate<@Nullable Integer> isSelected)
      throws IOException {
    library.coverage().ofImages(image, allVersions).stream()
        .filter(part -> isSelected.test(part.version().version()))
        .forEach(parts::add);
    return this;
  }

  /** Adds the package databases that could not be read in one image, or in all if it is null. */
  public void ofPackages(
      @Nullable String image, boolean allVersions, Predicate<@Nullable Integer> isSelected)
      throws IOException {
    library.coverage().ofPackages(image, allVersions).stream()
        .filter(part -> isSelected.test(part.version().version()))
        .forEach(parts::add);
  }

  /** Adds the package databases that could not be read in a version. */
  public UnexaminedParts of(ImageReference version, InstalledSoftware software) throws IOException {
    if (!software.notes().isEmpty()) {
      ImageReference exact = exact(library.show(version));
      software.notes().forEach(note -> parts.add(Unexamined.ofPackages(exact, note)));
    }
    return this;
  }

  /** Removes the mounts, for a command whose result already lists them. */
  public UnexaminedParts withoutMounts() {
    parts.removeIf(Unexamined::isMount);
    return this;
  }

  /** Removes the general warning about absent data, for a command that names each such file. */
  public UnexaminedParts withoutAbsentData() {
    parts.removeIf(part -> part.kind() == Kind.ABSENT_DATA);
    return this;
  }

  private static ImageReference exact(VersionDetails details) {
    return new ImageReference(details.summary().image(), details.summary().version());
  }

  public List<Unexamined> all() {
    return List.copyOf(parts);
  }

  /** Makes gaps of the parts that can change the answer. {@link #warn} names them. */
  public UnexaminedParts asGaps(Question question) {
    List<Gap> found = program.gaps().accepted().mark(Unexamined.gaps(parts, question));
    gaps.addAll(found);
    program.gaps().addShown(found);
    return this;
  }

  /** Prints one warning for each reason, followed by the {@link #suggestRemedy suggestion}. */
  public UnexaminedParts warn() throws IOException {
    program.gaps().warn(parts.stream().map(Unexamined::gap).toList());
    suggestRemedy();
    return this;
  }

  /** Prints a command that reads the last version with an unread part, if there is one. */
  public void suggestRemedy() throws IOException {
    List<Unexamined> unread = parts.stream().filter(Unexamined::isUnread).toList();
    if (unread.isEmpty() || program.isRunByServer()) {
      return;
    }
    ImageReference version = unread.getLast().version();
    if (TooLargeException.isReasonIn(unread.getLast().message())) {
      program.hint(
          "to add the file listing, run 'intarsia reindex " + version + "' with more memory");
    }
    List<String> names =
        unread.stream()
            .filter(part -> part.version().equals(version))
            .map(Unexamined::partition)
            .toList();
    GuestfishCommand command = new GuestfishCommand(library.show(version));
    if (command.mayRead(names)) {
      program.hint(
          "to open "
              + version
              + " with libguestfs, run: "
              + command.text(program.stores().options()));
    }
  }

  /** The keys that report some of the parts, and their gaps, in a JSON list. */
  public NotExaminedKeys keys(List<Unexamined> some) {
    List<Gap> marked = program.gaps().accepted().mark(some.stream().map(Unexamined::gap).toList());
    return new NotExaminedKeys(
        JsonKeys.unlessEmpty(some.stream().map(Unexamined::text).toList()),
        JsonKeys.unlessEmpty(marked.stream().filter(gaps::contains).toList()));
  }

  /** One more element of a JSON list for each part. */
  public List<Record> elements(BiFunction<Unexamined, NotExaminedKeys, Record> element) {
    return parts.stream().map(part -> element.apply(part, keys(List.of(part)))).toList();
  }
}
