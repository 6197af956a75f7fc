package io.intarsia.library.software;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.reader.SoftwareCodec;
import io.intarsia.packages.reader.SoftwareReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Detects the software in a version and caches the result. */
public final class VersionSoftware {
  private static final String KIND = "software-" + SoftwareCodec.REVISION;

  /** The notes alone, which a search needs of every version. */
  private static final String NOTES = KIND + "-notes";

  /** Searching this many files for language packages takes a few tenths of a second. */
  private static final int QUICK_ENTRIES = 200_000;

  private final Workspace workspace;
  private final DerivedFacts facts;

  public VersionSoftware(Workspace workspace) throws IOException {
    this.workspace = workspace;
    this.facts = workspace.facts();
  }

  public InstalledSoftware of(VersionFinder.Found found) throws IOException {
    InstalledSoftware all = read(found.manifest());
    facts.save();
    return all;
  }

  /** Like {@link #of}, but does not search a large version for language packages. */
  public InstalledSoftware quickly(VersionFinder.Found found) throws IOException {
    if (facts.find(found.manifest(), KIND) != null) {
      return of(found);
    }
    StoredSystem system = new StoredSystem(workspace.store().reader(), found.manifest());
    if (system.entries() <= QUICK_ENTRIES) {
      return of(found);
    }
    InstalledSoftware some =
        new SoftwareReader(system.sources(false), new CachedFacts(facts)).read(system.boot());
    facts.save();
    List<String> notes = new ArrayList<>(some.notes());
    notes.add(
        "language packages have not been counted yet; run 'intarsia packages "
            + found.name()
            + "' to find them");
    return some.withNotes(notes);
  }

  /** Processes many versions, saving the results in batches. */
  public void each(
      List<VersionFinder.Found> versions,
      BiConsumer<VersionFinder.Found, InstalledSoftware> consumer)
      throws IOException {
    for (VersionFinder.Found version : versions) {
      consumer.accept(version, read(version.manifest()));
      facts.saveIfMany();
    }
    facts.save();
  }

  /** Visits the {@link InstalledSoftware#notes} of many versions. */
  public void eachNote(
      List<VersionFinder.Found> versions, BiConsumer<VersionFinder.Found, String> consumer)
      throws IOException {
    for (VersionFinder.Found version : versions) {
      notes(version).forEach(note -> consumer.accept(version, note));
      facts.saveIfMany();
    }
    facts.save();
  }

  private List<String> notes(VersionFinder.Found found) throws IOException {
    byte[] known = facts.find(found.manifest(), NOTES);
    if (known != null) {
      return SoftwareCodec.decode(known).notes();
    }
    List<String> notes;
    try {
      notes = read(found.manifest()).notes();
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      return List.of(); // reading the packages reports the damage
    }
    if (facts.find(found.manifest(), KIND) != null) {
      InstalledSoftware onlyNotes =
          new InstalledSoftware(null, List.of(), notes, List.of(), List.of());
      facts.put(found.manifest(), NOTES, SoftwareCodec.encode(onlyNotes));
    }
    return notes;
  }

  private InstalledSoftware read(Fingerprint manifest) throws IOException {
    byte[] known = facts.find(manifest, KIND);
    if (known != null) {
      return SoftwareCodec.decode(known);
    }
    StoredSystem system = new StoredSystem(workspace.store().reader(), manifest);
    SoftwareReader software = new SoftwareReader(system.sources(true), new CachedFacts(facts));
    InstalledSoftware all = software.read(system.boot());
    all = all.withDefaultKernels(system.defaultKernels(all.system()));
    if (software.isWhole()) {
      facts.put(manifest, KIND, SoftwareCodec.encode(all));
    }
    return all;
  }

  /** Reads a new version's packages while its data is cached. Failures are retried on demand. */
  public static void prepare(Workspace workspace, Fingerprint imageManifest) {
    try {
      DerivedFacts facts = workspace.facts();
      StoredSystem system = new StoredSystem(workspace.store().reader(), imageManifest);
      if (system.entries() > QUICK_ENTRIES) {
        new VersionSoftware(workspace).read(imageManifest);
      } else {
        new SoftwareReader(system.sources(true), new CachedFacts(facts)).prepare();
      }
      facts.save();
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot list the packages of the new version", e);
      return; // the version is stored all the same
    }
  }
}
