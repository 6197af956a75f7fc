package io.intarsia.library.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.record.VersionTrust.Source;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the trust of versions. For a record without one, it decides from the log, as specified in
 * docs/internals/formats/record.md.
 */
public record RecordedTrust(Workspace workspace, Catalog catalog) {
  /** The message of the versions that {@code repair} adds for data without a record. */
  public static final String RECOVERED = "recovered after the loss of a record";

  /** How far the record that ends a commit is looked for after that of its version. */
  private static final int MAX_COMMIT_RECORDS = 64;

  /** The temporary live images of the releases that recorded no trust. */
  private static final Pattern EDIT = Pattern.compile("(edit|rebase|update)-.+-[0-9a-f]{8}");

  /** How these releases began the message of a VM backup. */
  private static final String BACKUP = "backup of the VM ";

  private static final String FACT = "trust-1";

  /** Deciding fewer versions is cheaper than saving the results. */
  private static final int MIN_VERSIONS_TO_SAVE = 16;

  /** A version's trust, apart from that of the inputs which are listed. */
  private record Step(Version version, VersionTrust own, List<VersionId> inputs) {}

  /** The version may have been removed. */
  public VersionTrust of(VersionId id) throws IOException {
    List<Step> steps;
    try {
      steps = steps(id);
    } catch (DamagedException e) {
      DebugLog.ignored("a damaged record leaves the trust of a version in doubt", e);
      return VersionTrust.UNKNOWN;
    }
    Map<VersionId, VersionTrust> decided = new HashMap<>();
    for (Step step : steps) {
      VersionTrust trust = step.own;
      for (VersionId input : step.inputs) {
        trust = trust.and(VersionTrust.orUnknown(decided.get(input)));
      }
      decided.put(step.version.id(), trust);
    }
    if (steps.size() >= MIN_VERSIONS_TO_SAVE) {
      save(steps, decided);
    }
    return VersionTrust.orUnknown(decided.get(id));
  }

  /** The version and the ancestors on which its trust depends, oldest first. */
  private List<Step> steps(VersionId id) throws IOException {
    List<Step> steps = new ArrayList<>();
    Set<VersionId> seen = new HashSet<>();
    for (Deque<VersionId> queue = new ArrayDeque<>(List.of(id)); !queue.isEmpty(); ) {
      VersionId next = queue.remove();
      Version version = seen.add(next) ? catalog.version(next) : null;
      if (version != null) {
        List<VersionId> inputs = new ArrayList<>();
        VersionTrust own = own(version, inputs);
        steps.add(new Step(version, own, own.isUntrustedByAll() ? List.of() : inputs));
        queue.addAll(steps.getLast().inputs);
      }
    }
    steps.sort(Comparator.comparingLong(step -> step.version.recordNumber()));
    return steps;
  }

  private void save(List<Step> steps, Map<VersionId, VersionTrust> decided) throws IOException {
    DerivedFacts facts = workspace.facts();
    for (Step step : steps) {
      VersionTrust trust = VersionTrust.orUnknown(decided.get(step.version.id()));
      String fact = step.version.recordNumber() + " " + trust.source() + " " + trust.user();
      facts.put(Fingerprint.read(step.version.manifest(), 0), FACT, fact.getBytes(UTF_8));
    }
    facts.save();
  }

  /** Null if nothing is saved for this version; others may have the same manifest. */
  private @Nullable VersionTrust saved(Version version) throws IOException {
    byte[] fact = workspace.facts().find(Fingerprint.read(version.manifest(), 0), FACT);
    String[] words = fact == null ? null : new String(fact, UTF_8).split(" ", 3);
    return words != null && words[0].equals(Long.toString(version.recordNumber()))
        ? new VersionTrust(Source.valueOf(words[1]), words[2])
        : null;
  }

  /** The trust that the user can have in the disks of an image manifest, from any version. */
  public VersionTrust ofManifest(String id) throws IOException {
    VersionTrust best = VersionTrust.UNKNOWN;
    for (Version version : catalog.versionsWithManifest(Fingerprint.parse(id).toBytes())) {
      VersionTrust trust = of(version.id());
      if (trust.equals(VersionTrust.ADMINISTRATOR)) {
        return trust;
      }
      if (best.isUntrustedByAll() || workspace.permissions().principal().trusts(trust)) {
        best = trust;
      }
    }
    return best;
  }

  /** Adds to {@code inputs} the versions whose trust is not yet part of the result. */
  private VersionTrust own(Version version, List<VersionId> inputs) throws IOException {
    VersionRecord entry = read(version.recordNumber());
    if (!(entry.change() instanceof CatalogChange.VersionAdded added)
        || !added.id().equals(version.id())) {
      return VersionTrust.UNKNOWN; // its record was lost
    }
    VersionTrust recorded = entry.trust() == null ? saved(version) : entry.trust();
    if (recorded != null) {
      return recorded;
    }
    if (entry.notes().stream().anyMatch(CloudNotes::isUpload)) {
      return VersionTrust.of(Source.OPENSTACK);
    }
    RecordAuthor author = entry.author();
    boolean wasReceived =
        author != null
            && !(author.name().equals(added.owner()) && version.wasCheckedInAt(author.at()));
    if (wasReceived
        || ImagePermissions.isServiceImage(added.imageName())
        || entry.notes().contains(VersionRecord.TRUST_OMITTED)
        || RECOVERED.equals(added.message())) {
      return VersionTrust.UNKNOWN;
    }
    if (Objects.requireNonNullElse(added.message(), "").startsWith(BACKUP)) {
      return VersionTrust.of(Source.BACKUP);
    }
    if (added.derivedFrom() != null) {
      inputs.add(added.derivedFrom());
    }
    VersionTrust trust = ofUser(added.owner());
    return added.sourceFormat().equals("raw") ? trust.and(ofRawDisk(version, inputs)) : trust;
  }

  /** The log does not say who was an administrator, but no other account can be named root. */
  private static VersionTrust ofUser(String name) {
    return name.equals("root") ? VersionTrust.ADMINISTRATOR : VersionTrust.ofUser(name);
  }

  /** Raw is the format of raw files, but also that of all commits. */
  private VersionTrust ofRawDisk(Version version, List<VersionId> inputs) throws IOException {
    CatalogChange.LiveCreated live = committedLiveImage(version);
    if (live == null) {
      return version.derivedFrom() == null ? VersionTrust.ADMINISTRATOR : VersionTrust.UNKNOWN;
    }
    if (live.base() == null || !EDIT.matcher(live.name()).matches()) {
      return VersionTrust.of(Source.GUEST);
    }
    inputs.add(live.base().version());
    return ofUser(live.owner());
  }

  private CatalogChange.@Nullable LiveCreated committedLiveImage(Version version)
      throws IOException {
    long last = Math.min(catalog.lastRecord(), version.recordNumber() + MAX_COMMIT_RECORDS);
    for (long number = version.recordNumber() + 1; number <= last; number++) {
      if (read(number).change() instanceof CatalogChange.LiveRebased rebased
          && rebased.base().version().equals(version.id())) {
        return read(rebased.id()).change() instanceof CatalogChange.LiveCreated live ? live : null;
      }
    }
    return null;
  }

  private VersionRecord read(long number) throws IOException {
    return workspace.decodedRecord(catalog, number);
  }
}
