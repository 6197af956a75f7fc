package io.intarsia.library;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.edited.EditedFiles;
import io.intarsia.library.edited.RecordedEdits;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ChangeLog;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.Lineage;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.OutdatedImages;
import io.intarsia.library.history.Provenance;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.inspection.ShowVersion;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.VersionFinder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of {@link LocalLibrary} that lists images and their history. */
interface LocalHistory extends LocalPart {
  @Override
  default VersionFinder.Found version(ImageReference image) throws IOException {
    return workspaces().call(workspace -> VersionFinder.version(workspace, image));
  }

  @Override
  default Map<String, Image> images() throws IOException {
    return workspaces()
        .call(workspace ->
            workspace.read(
                catalog -> VersionLists.byName(workspace.readable(catalog), catalog.images())));
  }

  @Override
  default List<VersionSummary> newestVersions(String name, int limit) throws IOException {
    return workspaces()
        .call(workspace -> VersionLists.read(workspace, lists -> lists.newest(name, limit)));
  }

  @Override
  default List<ImageSummary> list() throws IOException {
    return workspaces().call(workspace -> VersionLists.read(workspace, VersionLists::images));
  }

  @Override
  default List<VersionSummary> versions(String name) throws IOException {
    return workspaces()
        .call(workspace -> VersionLists.read(workspace, lists -> lists.versions(name)));
  }

  @Override
  default List<String> notes(String name) throws IOException {
    return workspaces().call(workspace -> VersionLists.notes(workspace, name));
  }

  @Override
  default ImageSummary image(String name) throws IOException {
    return workspaces().call(workspace -> VersionLists.read(workspace, lists -> lists.image(name)));
  }

  @Override
  default List<VersionSummary> removed(@Nullable String name) throws IOException {
    return workspaces()
        .call(workspace -> VersionLists.read(workspace, lists -> lists.removed(name)));
  }

  @Override
  default VersionDetails show(ImageReference image) throws IOException {
    return workspaces()
        .call(
            workspace -> new ShowVersion(workspace).show(VersionFinder.version(workspace, image)));
  }

  @Override
  default ProvenanceNode provenance(ImageReference image) throws IOException {
    return workspaces()
        .call(workspace -> {
          VersionFinder.Found found = VersionFinder.version(workspace, image);
          CatalogSnapshot snapshot = workspace.snapshot();
          return workspace.read(
              catalog -> Provenance.tree(workspace.readable(catalog), snapshot, found.version()));
        });
  }

  @Override
  default List<Ancestor> ancestors(ImageReference image) throws IOException {
    return workspaces()
        .call(workspace -> {
          VersionFinder.Found found = VersionFinder.version(workspace, image);
          return workspace.read(catalog -> Lineage.of(workspace.readable(catalog), found));
        });
  }

  @Override
  default EditedFiles editedFiles(ImageReference image) throws IOException {
    return workspaces()
        .call(workspace -> {
          VersionId id = VersionFinder.version(workspace, image).version().id();
          return new RecordedEdits(workspace, workspace.catalog()).of(id);
        });
  }

  @Override
  default List<VersionSummary> derived(String name) throws IOException {
    return workspaces()
        .call(workspace -> VersionLists.read(workspace, lists -> lists.derived(name)));
  }

  @Override
  default List<OutdatedImage> outdated() throws IOException {
    return workspaces()
        .call(workspace ->
            workspace.read(catalog ->
                OutdatedImages.of(
                    workspace.readable(catalog), name -> workspace.objects().get(name))));
  }

  @Override
  default List<LogEntry> log(@Nullable String name, @Nullable Instant since) throws IOException {
    return workspaces()
        .call(workspace ->
            workspace.read(catalog -> ChangeLog.read(workspace, catalog, name, since)));
  }

  @Override
  default List<LogEntry> activity(@Nullable Instant since) throws IOException {
    return workspaces()
        .call(
            workspace -> workspace.read(catalog -> ChangeLog.activity(workspace, catalog, since)));
  }
}
