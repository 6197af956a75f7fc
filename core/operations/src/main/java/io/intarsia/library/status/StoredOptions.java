package io.intarsia.library.status;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.catalog.SavedOptions;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the saved options of images, and makes the records that change them. */
public record StoredOptions(Workspace workspace, Catalog catalog) {
  /** Also an image that the user cannot read passes its options on. */
  public ImageOptions of(Image image) throws IOException {
    ImageOptions options = ImageOptions.NONE;
    if (!catalog.hasSavedOptions()) {
      return options;
    }
    for (Image source : lineage(image).reversed().values()) {
      SavedOptions saved = catalog.savedOptions(source.id());
      if (saved != null) {
        boolean isInherited = source.id() != image.id();
        String from = isInherited ? readableName(source) : null;
        Instant before = options.saved();
        options =
            options.overriddenBy(
                saved.options().stream()
                    .filter(each -> !isInherited || each.kind() != Kind.EXCLUDE)
                    .map(each -> new ImageOptions.Entry(each, isInherited, from))
                    .toList(),
                runTrust(saved),
                before != null && before.isAfter(saved.saved()) ? before : saved.saved());
      }
    }
    return options;
  }

  /**
   * An image and those that it inherits from, nearest first, by ID. Later versions do not count,
   * because whoever may add one could choose its parent.
   */
  private SequencedMap<Long, Image> lineage(Image image) throws IOException {
    SequencedMap<Long, Image> lineage = new LinkedHashMap<>();
    for (Image each = image; each != null && lineage.putIfAbsent(each.id(), each) == null; ) {
      SavedOptions saved = catalog.savedOptions(each.id());
      Long parent = saved == null ? null : saved.parent();
      parent = parent == null ? firstParent(each) : parent;
      each = parent == null ? null : catalog.image(parent);
    }
    return lineage;
  }

  private @Nullable Long firstParent(Image image) throws IOException {
    Version first = catalog.firstVersion(image.id());
    VersionId parent = first == null ? null : first.derivedFrom();
    return parent == null ? null : parent.imageId();
  }

  private @Nullable String readableName(Image image) throws IOException {
    return workspace.readable(catalog).views(List.of(image)).isEmpty() ? null : image.name();
  }

  private static VersionTrust runTrust(SavedOptions saved) {
    return Stream.of(VersionTrust.Source.values())
        .filter(each -> each.name().equals(saved.runSource()))
        .map(each -> new VersionTrust(each, saved.runUser()))
        .findAny()
        .orElse(VersionTrust.UNKNOWN);
  }

  List<VersionRecord> change(String name, ImageOptions.Change change) throws IOException {
    Image image = VersionFinder.image(workspace.permissions(), catalog, name);
    workspace.permissions().requireRelease(image);
    SavedOptions before = catalog.savedOptions(image.id());
    List<PatchOption> options = new ArrayList<>(before == null ? List.of() : before.options());
    VersionTrust trust = before == null ? VersionTrust.UNKNOWN : runTrust(before);
    options.removeIf(each -> change.unset().contains(each.kind()));
    for (PatchOption option : change.set()) {
      options.removeIf(option::overrides);
      options.add(option);
      trust = option.kind() == Kind.RUN ? workspace.permissions().principal().trust() : trust;
    }
    Long parent = before == null ? null : before.parent();
    if (change.parent() != null) {
      Image base = VersionFinder.view(workspace.readable(catalog), change.parent());
      if (lineage(base).containsKey(image.id())) {
        throw new LibraryException(
            "'%s' would inherit from itself; choose an image that is not derived from it"
                .formatted(name));
      }
      parent = base.id();
    }
    return records(image, saved(options, parent, trust, false, workspace.now()));
  }

  /** What another store may learn. The name of another user may belong to somebody else there. */
  public @Nullable ImageOptions toSend(Image image) throws IOException {
    ImageOptions options = of(image);
    VersionTrust trust = options.runTrust();
    if (!trust.isUntrustedByAll() && !workspace.permissions().principal().trusts(trust)) {
      trust = VersionTrust.of(VersionTrust.Source.OTHER_USERS);
    }
    return options.saved() == null
        ? null
        : new ImageOptions(options.entries(), trust, options.saved());
  }

  /**
   * The records that adopt the options which an image has in another store. The inherited ones
   * become its own, unless it inherits from the same image here.
   *
   * @return null if it keeps other options, which are newer or were saved in this store
   */
  public @Nullable List<VersionRecord> adopt(String name, ImageOptions sent) throws IOException {
    Image image = VersionFinder.view(workspace.readable(catalog), name);
    List<String> ancestors = new ArrayList<>();
    for (Image each : lineage(image).values()) {
      String ancestor = each.id() == image.id() ? null : readableName(each);
      if (ancestor != null) {
        ancestors.add(ancestor);
      }
    }
    List<PatchOption> options =
        sent.entries().stream()
            .filter(each -> !each.isInherited() || !ancestors.contains(each.from()))
            .map(ImageOptions.Entry::option)
            .toList();
    SavedOptions before = catalog.savedOptions(image.id());
    if (options.equals(before == null ? List.of() : before.options())) {
      return List.of();
    }
    workspace.permissions().requireRelease(image);
    Instant now = workspace.now();
    Instant time = sent.saved() == null || sent.saved().isAfter(now) ? now : sent.saved();
    if (before != null && (!before.isReceived() || before.saved().isAfter(time))) {
      return null;
    }
    Principal user = workspace.permissions().principal();
    VersionTrust claimed = VersionTrust.orUnknown(sent.runTrust());
    boolean isOwn = claimed.source() == VersionTrust.Source.USER;
    VersionTrust trust = (isOwn ? VersionTrust.ofUser(user.name()) : claimed).and(user.trust());
    return records(image, saved(options, null, trust, true, time));
  }

  private static SavedOptions saved(
      List<PatchOption> options,
      @Nullable Long parent,
      VersionTrust trust,
      boolean isReceived,
      Instant time)
      throws LibraryException {
    try {
      return new SavedOptions(
          options, parent, trust.source().name(), trust.user(), isReceived, time);
    } catch (IllegalArgumentException e) {
      throw new LibraryException(String.valueOf(e.getMessage()), e);
    }
  }

  /** No later run would end the alert of an excluded image, or let its descendants go on. */
  private List<VersionRecord> records(Image image, SavedOptions saved) throws IOException {
    List<VersionRecord> records = new ArrayList<>();
    records.add(VersionRecord.of(new CatalogChange.OptionsSaved(image.id(), saved)));
    VersionId current = new VersionId(image.id(), Objects.requireNonNull(image.defaultVersion()));
    if (saved.options().contains(PatchOption.of(Kind.EXCLUDE, PatchOption.YES))
        && catalog.status(current).patchProblem() != null) {
      var none = VersionStatus.of(new VersionStatus.PatchProblem("", List.of(), null));
      records.add(VersionRecord.of(new CatalogChange.StatusChanged(current, none)));
    }
    return records;
  }
}
