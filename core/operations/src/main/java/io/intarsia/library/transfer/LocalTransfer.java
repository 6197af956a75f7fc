package io.intarsia.library.transfer;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Version;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.PurgeAdvice;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.repair.AutomaticRepair;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.software.VersionSoftware;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.status.StoredOptions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.index.IndexView;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The transfer endpoint of a store that this process accesses directly.
 *
 * @param snapshot the manifest that it sends although no visible version has it, or null
 */
public record LocalTransfer(Workspaces workspaces, @Nullable Fingerprint snapshot)
    implements Transfer {
  private static final int BUFFER_BYTES = 1 << 16;

  public LocalTransfer(Workspaces workspaces) {
    this(workspaces, null);
  }

  private static SharedNames names(Workspace workspace) throws IOException {
    Store store = workspace.store();
    if (!store.fingerprints().isKeyed()) {
      return new PlainNames(store.bulkReader());
    }
    DerivedFacts facts = workspace.facts();
    facts.refresh();
    return new KeyedNames(store.bulkReader(), facts, SentNames.read(workspace));
  }

  @Override
  public Offer offer(ImageReference version) throws IOException {
    return offerOf(workspaces.call(workspace -> VersionFinder.version(workspace, version)));
  }

  Offer offerOf(VersionFinder.Found found) throws IOException {
    return workspaces.call(workspace -> {
      SharedNames names = names(workspace);
      if (names instanceof KeyedNames && !workspace.isWritable()) {
        throw new LibraryException(
            "sending versions from an encrypted store requires write access to that store");
      }
      KeyedNames.forget(found.manifest());
      Fingerprint id = names.open(found.manifest());
      return Offering.of(workspace, names, found, id);
    });
  }

  @Override
  public void needed(String version, List<String> common, OutputStream groups) throws IOException {
    workspaces.run(workspace -> {
      SharedNames names = names(workspace);
      SharedVersions versions = SharedVersions.read(workspace, names);
      for (String id : common) {
        versions
            .of(SharedVersions.parse(id))
            .forEach(each -> KeyedNames.forget(Fingerprint.read(each.manifest(), 0)));
      }
      Needed.list(
          names,
          openSent(version, versions, names),
          versions.require(common, names),
          new Groups(output(groups)));
    });
  }

  private Fingerprint openSent(String version, SharedVersions versions, SharedNames names)
      throws IOException {
    return snapshot == null
        ? versions.require(List.of(version), names).getFirst()
        : names.open(snapshot);
  }

  private static DataOutputStream output(OutputStream out) {
    return new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
  }

  private static DataInputStream input(InputStream in) {
    return new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
  }

  @Override
  public void send(String version, List<String> common, InputStream groups, OutputStream batches)
      throws IOException {
    workspaces.run(workspace -> {
      SharedNames names = names(workspace);
      List<Fingerprint> readable = new ArrayList<>();
      SharedVersions versions = SharedVersions.read(workspace, names);
      readable.add(openSent(version, versions, names));
      readable.addAll(versions.require(common, names));
      Reach reach = Reach.of(workspace, names, readable, null);
      List<Group> wanted = new ArrayList<>();
      DataInputStream in = input(groups);
      int asked = 0;
      for (Group group = Group.read(in); group != null; group = Group.read(in)) {
        asked += 1 + group.items().size() + group.bases().size();
        if (asked > 3 * MAX_NAMES) {
          throw new LibraryException("the client requested too much data in a single request");
        }
        reach.requireAll(group.bases());
        reach.requireAll(group.items().stream().map(Group.Item::name).toList());
        wanted.add(group);
      }
      Sending.send(names, wanted, output(batches));
    });
  }

  @Override
  public List<ReplicatedImage> images() throws IOException {
    return workspaces.call(workspace -> Replication.images(workspace, false));
  }

  /** Like {@link #images}, for a receiver that also gets the OpenStack records. */
  List<ReplicatedImage> imagesWithAllGrants() throws IOException {
    return workspaces.call(workspace -> Replication.images(workspace, true));
  }

  @Override
  public List<String> known(List<String> versions) throws IOException {
    return workspaces.call(workspace -> {
      if (workspace.isWritable()) {
        Quarantine.prepare(workspace);
      }
      DamageMarks marks = KnownDamage.of(workspace);
      SharedVersions here = SharedVersions.read(workspace, names(workspace));
      List<String> known = new ArrayList<>();
      for (String id : versions) {
        List<Version> same = here.of(SharedVersions.parse(id));
        if (!same.isEmpty() && same.stream().allMatch(each -> marks.lost(each.id()) == 0)) {
          known.add(id);
          KeyedNames.forget(Fingerprint.read(same.getFirst().manifest(), 0));
        }
      }
      return known;
    });
  }

  @Override
  public byte[] missing(List<String> common, InputStream names) throws IOException {
    return workspaces.call(workspace -> {
      Receiver receiver = Receiver.of(workspace, common);
      byte[] all = names.readNBytes(MAX_NAMES * Fingerprint.LENGTH);
      IndexView view = workspace.store().parts().index().refresh();
      byte[] missing = new byte[Math.ceilDiv(all.length / Fingerprint.LENGTH, Byte.SIZE)];
      for (int i = 0; i < all.length / Fingerprint.LENGTH; i++) {
        if (!receiver.has(Fingerprint.read(all, i * Fingerprint.LENGTH), view)) {
          missing[i / Byte.SIZE] |= (byte) (1 << i % Byte.SIZE);
        }
      }
      return missing;
    });
  }

  /** The context that each of a receiver's calls starts with. */
  private record Receiver(
      SharedNames names, List<Fingerprint> common, @Nullable SentNames sent, Reach reach) {
    static Receiver of(Workspace workspace, List<String> ids) throws IOException {
      SharedNames names = LocalTransfer.names(workspace);
      List<Fingerprint> common = SharedVersions.read(workspace, names).require(ids, names);
      boolean isAdministrator = workspace.permissions().seesAll();
      boolean isKeyed = workspace.store().fingerprints().isKeyed();
      SentNames sent = isAdministrator && !isKeyed ? null : SentNames.read(workspace);
      return new Receiver(names, common, sent, Reach.of(workspace, names, common, sent));
    }

    boolean has(Fingerprint name, IndexView view) throws IOException {
      if (!reach.has(name)) {
        return false;
      }
      Fingerprint object = names.localObject(name);
      return view.livePack(names.localChunk(name)) != null
          || (object != null && view.livePack(object) != null);
    }
  }

  @Override
  public boolean probe(boolean removes) throws IOException {
    workspaces.permissions().requireSending();
    if (removes) {
      workspaces.permissions().requireRetention();
    }
    return workspaces.call(workspace -> {
      workspace.requireWritable();
      workspace.store().requireWritable(); // also needs the key
      boolean isCluster = workspace.location().host() != null;
      return isCluster || new DirectoryProbe(workspace.directory()).run();
    });
  }

  @Override
  public void put(List<String> common, InputStream batches) throws IOException {
    workspaces.permissions().requireSending();
    new PurgeAdvice(workspaces)
        .run(workspace -> {
          workspace.requireWritable();
          Receiver receiver = Receiver.of(workspace, common);
          Store store = workspace.store();
          try (Inserter inserter = store.inserter()) {
            boolean isAdministrator = workspace.permissions().seesAll();
            Receiving receiving =
                new Receiving(receiver.names, receiver.reach, inserter, isAdministrator);
            IOException end = receiving.receive(input(batches));
            inserter.seal();
            receiver.names.save();
            if (receiver.sent != null) {
              receiver.sent.save(store, receiving.entries());
            }
            if (end != null) {
              throw end;
            }
          } catch (CondemnedException | MissingChunkException e) {
            DebugLog.retry("gc freed a delta base during the transfer", e);
            // gc freed a delta base of these batches: the sender will ask again what is missing
            workspace.reopenStore();
          }
        });
  }

  @Override
  public Received finish(SentVersion version, List<String> common, String name, Progress progress)
      throws IOException {
    return finish(version, common, name, false, progress);
  }

  @Override
  public Received finishKeepingDefault(
      SentVersion version, List<String> common, String name, Progress progress) throws IOException {
    return finish(version, common, name, true, progress);
  }

  private Received finish(
      SentVersion version,
      List<String> common,
      String name,
      boolean keepsDefault,
      Progress progress)
      throws IOException {
    return new PurgeAdvice(workspaces)
        .call(workspace -> {
          workspace.requireWritable();
          Quarantine quarantine = Quarantine.prepare(workspace);
          Receiver receiver = Receiver.of(workspace, common);
          Fingerprint id = SharedVersions.parse(version.id());
          Fingerprint manifest = receiver.reach.has(id) ? receiver.names.localObject(id) : null;
          if (manifest == null) {
            throw Finishing.incomplete();
          }
          progress.begin("verifying received data", -1);
          Received received =
              new Finishing(workspace, quarantine, receiver.names, version, name, keepsDefault)
                  .run(manifest, receiver.common);
          progress.end();
          VersionSoftware.prepare(workspace, manifest);
          AutomaticRepair.run(workspace, manifest).notes().forEach(progress::note);
          UsageHistory.recordIfSmall(workspace);
          return received;
        });
  }

  @Override
  public boolean adopt(ReplicatedImage image, boolean isNew) throws IOException {
    workspaces.permissions().requireAdministrator();
    ReplicatedDetails notes = new ReplicatedDetails(new ServiceFiles(workspaces));
    return workspaces.call(workspace -> new Replication(workspace, notes).adopt(image, isNew));
  }

  @Override
  public boolean adoptOptions(String image, ImageOptions options) throws IOException {
    AtomicBoolean isAdopted = new AtomicBoolean();
    workspaces.run(workspace ->
        workspace.commitAll(
            null,
            catalog -> {
              var records = new StoredOptions(workspace, catalog).adopt(image, options);
              isAdopted.set(records != null);
              return records == null ? List.of() : records;
            }));
    return isAdopted.get();
  }
}
