package io.intarsia.library.coverage;

import io.intarsia.library.compare.UnreadComparison;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.VersionCoverage;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.Texts;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchedVersions;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The coverage of a store that this process accesses directly. Damage in the store is left to the
 * operation that reads the files, which reports it with more detail.
 */
public record StoredCoverage(Workspaces workspaces) implements Coverage {
  /** Increment the number when the rules or the messages change. */
  private static final String KIND = "unread-7";

  /** A search answers from the index, so it would not meet the damage itself. */
  private static final UnreadPlace UNKNOWN_MOUNTS =
      UnreadPlace.ofMount("/", "the guest's mounts cannot be determined; run 'intarsia verify'");

  @Override
  public List<Unexamined> ofVersion(ImageReference version) throws IOException {
    return workspaces.call(workspace -> of(workspace, VersionFinder.version(workspace, version)));
  }

  /** What was not examined in a version. */
  public static List<Unexamined> of(Workspace workspace, VersionFinder.Found version)
      throws IOException {
    return describe(version, () -> new VersionTree(workspace, version).coverage().all());
  }

  @Override
  public List<Unexamined> ofPath(PathReference path) throws IOException {
    return workspaces.call(workspace -> {
      VersionFinder.Found version = VersionFinder.version(workspace, path.image());
      return describe(version, () -> new VersionTree(workspace, version).coverage().of(path));
    });
  }

  /** The results are cached, so that a search need not read the manifests of every version. */
  @Override
  public List<Unexamined> ofImages(@Nullable String image, boolean allVersions) throws IOException {
    return workspaces.call(workspace -> {
      DerivedFacts facts = workspace.facts();
      List<Unexamined> all = new ArrayList<>();
      for (VersionFinder.Found version : SearchedVersions.of(workspace, image, allVersions)) {
        all.addAll(describe(version, () -> cached(workspace, facts, version), UNKNOWN_MOUNTS));
      }
      facts.save();
      return all;
    });
  }

  @Override
  public List<Unexamined> ofPackages(@Nullable String image, boolean allVersions)
      throws IOException {
    return workspaces.call(workspace -> {
      List<Unexamined> all = new ArrayList<>();
      new VersionSoftware(workspace)
          .eachNote(
              SearchedVersions.of(workspace, image, allVersions),
              (version, note) -> all.add(Unexamined.ofPackages(version.reference(), note)));
      return all;
    });
  }

  @Override
  public List<String> sameUnread(ImageReference a, ImageReference b) throws IOException {
    return workspaces.call(workspace -> UnreadComparison.of(workspace, a, b).same());
  }

  private static List<UnreadPlace> cached(
      Workspace workspace, DerivedFacts facts, VersionFinder.Found version) throws IOException {
    byte[] known = facts.find(version.manifest(), KIND);
    if (known == null) {
      VersionCoverage coverage = new VersionTree(workspace, version).coverage();
      List<UnreadPlace> found = coverage.all();
      BodyWriter body = new BodyWriter();
      for (UnreadPlace each : found) {
        Texts.write(body, each.name());
        Texts.write(body, each.kind().name());
        Texts.write(body, each.message());
        Texts.write(body, each.reach().name());
      }
      if (!coverage.metDamage()) {
        facts.put(version.manifest(), KIND, body.toByteArray());
      }
      return found;
    }
    List<UnreadPlace> found = new ArrayList<>();
    BodyReader body = new BodyReader(known, 0, known.length);
    while (body.remaining() > 0) {
      found.add(
          new UnreadPlace(
              Texts.read(body),
              Kind.valueOf(Texts.read(body)),
              Texts.read(body),
              UnreadPlace.Reach.valueOf(Texts.read(body))));
    }
    return found;
  }

  private interface Places {
    List<UnreadPlace> find() throws IOException;
  }

  private static List<Unexamined> describe(
      VersionFinder.Found version, Places places, UnreadPlace... ifUnreadable) throws IOException {
    List<UnreadPlace> found;
    try {
      found = places.find();
    } catch (DamagedException
        | MissingChunkException
        | InvalidObjectException
        | LibraryException e) {
      found = List.of(ifUnreadable); // not cached, because a repair may make the version readable
    }
    return found.stream().map(each -> Unexamined.of(version.reference(), each)).toList();
  }
}
