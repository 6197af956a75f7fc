package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.RootCheck;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Brings back a removed version. To gc this is a check-in of the same data: it references what is
 * in live packs, stores again what is only in retired ones, and starts over if gc interferes.
 */
public record Undelete(Workspace workspace, Progress progress) {
  /** Returns the name and number of the version. */
  public ImageReference run(ImageReference reference) throws IOException {
    workspace.requireWritable();
    workspace.reopenStore(); // an older session may not know what gc has freed
    Version version = find(workspace.intactCatalog(), reference);
    ImageReference exact = new ImageReference(reference.name(), (int) version.id().number());
    Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
    return workspace.storing(_ -> {
      Store store = workspace.store();
      IOException loss = findLoss(store, manifest, version, exact);
      if (loss != null) {
        undeleteDamaged(manifest, version, exact, loss);
        return exact;
      }
      try (Inserter inserter = store.inserter()) {
        keep(store.reader(), inserter, manifest);
        inserter.seal();
        workspace.commit(inserter, catalog -> undeletion(catalog, version, exact));
      }
      ManifestCopies.save(workspace, manifest);
      return exact;
    });
  }

  /** No check-in can reference lost data, so this keeps gc out instead. */
  private void undeleteDamaged(
      Fingerprint manifest, Version version, ImageReference name, IOException loss)
      throws IOException {
    try (var _ = workspace.location().coordination().lock(Coordination.Lock.GC)) {
      if (!new KeptRemovals(workspace).manifests().contains(manifest)) {
        throw loss;
      }
      workspace.commit(
          null,
          catalog -> {
            VersionRecord undeletion = undeletion(catalog, version, name);
            KnownDamage.mark(workspace, version.id(), 1);
            return undeletion;
          });
    }
    KnownDamage.assess(workspace);
    progress.note(
        name
            + " is damaged; run 'intarsia repair --from STORE|FILE' with a mirror or another copy");
  }

  private VersionRecord undeletion(Catalog catalog, Version version, ImageReference name)
      throws IOException {
    Version now = find(catalog, name);
    if (!now.id().equals(version.id()) || !Arrays.equals(now.manifest(), version.manifest())) {
      throw new LibraryException(name + " was changed by another command; try again");
    }
    return VersionRecord.of(new CatalogChange.VersionUndeleted(now.id()));
  }

  /** A bare name selects the version that was removed last, and a date the newest up to then. */
  private Version find(Catalog catalog, ImageReference reference) throws IOException {
    Image image = VersionFinder.known(workspace.permissions(), catalog, reference.name());
    workspace.permissions().requireRemoval(image);
    Integer number = reference.version();
    LocalDate lastDay = Objects.requireNonNullElse(reference.lastDay(), LocalDate.MAX);

    Comparator<Version> byRemoval =
        Comparator.comparing(each -> Objects.requireNonNull(each.removedAt()));
    return catalog.versions(image.id(), true).reversed().stream()
        .filter(each -> !each.present() && (number == null || number == each.id().number()))
        .filter(each -> !LocalDate.ofInstant(each.created(), ZoneOffset.UTC).isAfter(lastDay))
        .reduce((newer, older) ->
            reference.hasVersion() || byRemoval.compare(newer, older) >= 0 ? newer : older)
        .orElseThrow(() ->
            new NoSuchVersionException(
                ("no removed version matches '%s'; run 'intarsia list --removed' to list removed"
                        + " versions (a renamed image appears under its current name)")
                    .formatted(reference)));
  }

  /** Reads all of a version; returns null if it is intact. */
  private @Nullable IOException findLoss(
      Store store, Fingerprint manifest, Version version, ImageReference name) throws IOException {
    if (LossWalk.of(store).walk(manifest)) {
      return new LibraryException(
          "cannot undelete " + name + ": some of its data has been freed by gc or is lost");
    }
    try (Position position = new Position(progress, "verifying " + name)) {
      RootCheck.Findings read =
          RootCheck.run(store, manifest, version.sizes().dataBytes(), position);
      read.suspects().forEach(store.parts().packs()::suspect);
      IOException failure = read.failure();
      if (failure != null && !Quarantine.isDamage(failure)) {
        throw failure;
      }
      return failure;
    }
  }

  /**
   * References all of a version's data, or stores it again. An object in a live pack implies that
   * everything below it is kept too.
   */
  public static void keep(ChunkReader reader, Inserter inserter, Fingerprint manifest)
      throws IOException {
    ArrayDeque<Fingerprint> todo = new ArrayDeque<>(List.of(manifest));
    while (!todo.isEmpty()) {
      if (inserter.reference(todo.getFirst())) {
        todo.pop();
        continue;
      }
      StoredObject object = reader.readObject(todo.getFirst());
      int before = todo.size();
      for (Fingerprint below : object.objectRefs().reversed()) {
        if (!inserter.reference(below)) {
          todo.push(below);
        }
      }
      if (todo.size() == before) {
        for (Fingerprint chunk : object.chunkRefs()) {
          if (!inserter.reference(chunk)) {
            byte[] bytes = reader.readChunk(chunk);
            inserter.putChunk(chunk, bytes, 0, bytes.length);
          }
        }
        inserter.putObject(object);
        todo.pop();
      }
    }
  }
}
