package io.intarsia.library;

import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.history.AccessRequest;
import io.intarsia.library.history.DefaultChanges;
import io.intarsia.library.history.DetailChanges;
import io.intarsia.library.history.HistoryChanges;
import io.intarsia.library.history.OwnerRequest;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.UserRename;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.AttachedDisks;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@link LocalLibrary} that changes images and removes versions. */
interface LocalChanges extends LocalPart {
  @Override
  default void renameUser(String from, String to) throws IOException {
    asAdministrator().run(new UserRename(from, to)::run);
  }

  @Override
  default void setDefault(String name, int version) throws IOException {
    defaults().set(new ImageReference(name, version));
  }

  @Override
  default void unsetDefault(String name) throws IOException {
    defaults().followNewest(name);
  }

  @Override
  default DefaultChanges defaults() {
    return new DefaultChanges(workspaces());
  }

  @Override
  default void rename(String oldName, String newName) throws IOException {
    workspaces().run(workspace -> new HistoryChanges(workspace).rename(oldName, newName));
  }

  @Override
  default RemoveResult remove(ImageReference version, boolean dryRun) throws IOException {
    return workspaces().call(workspace -> new HistoryChanges(workspace).remove(version, dryRun));
  }

  @Override
  default RemoveResult removeAllButLast(String name, int keep, boolean dryRun) throws IOException {
    return workspaces()
        .call(workspace ->
            new HistoryChanges(workspace)
                .removeAllButLast(name, keep, AttachedDisks.of(workspace, name), dryRun));
  }

  @Override
  default RemoveResult removeAllBut(String name, Retention retention, boolean dryRun)
      throws IOException {
    return workspaces()
        .call(workspace ->
            new HistoryChanges(workspace)
                .removeAllBut(name, retention, AttachedDisks.of(workspace, name), dryRun));
  }

  @Override
  default void setLocked(String name, boolean locked) throws IOException {
    if (locked) {
      lock(name, null, false);
    } else {
      workspaces().run(workspace -> new DetailChanges(workspace).unlock(name));
    }
  }

  @Override
  default void lock(String name, @Nullable String reason, boolean holderMayCommit)
      throws IOException {
    workspaces().run(workspace -> new DetailChanges(workspace).lock(name, reason, holderMayCommit));
  }

  @Override
  default void changeAccess(AccessRequest request) throws IOException {
    workspaces().run(workspace -> new DetailChanges(workspace).changeAccess(request));
  }

  @Override
  default void setOwner(OwnerRequest request) throws IOException {
    workspaces().run(workspace -> new DetailChanges(workspace).setOwner(request));
  }

  @Override
  default void describe(String name, @Nullable String description) throws IOException {
    workspaces().run(workspace -> new DetailChanges(workspace).describe(name, description));
  }

  @Override
  default void label(String name, List<ImageLabel> labels) throws IOException {
    workspaces().run(workspace -> new DetailChanges(workspace).label(name, labels));
  }
}
