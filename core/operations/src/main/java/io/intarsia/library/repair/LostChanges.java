package io.intarsia.library.repair;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.library.live.RestoredCommit;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.workspace.LostCommit;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Saves what it can after a cluster's records went back. The bucket still has the data of the lost
 * commits, and each host knows those of its own live images.
 */
record LostChanges(Workspace workspace, List<String> notes) {
  void recover() throws IOException {
    StoreBackend location = workspace.location();
    boolean isLogCut = location.hasLostChanges();
    List<LostCommit> commits = missingCommits();
    if (!isLogCut && commits.isEmpty()) {
      return;
    }
    if (isLogCut) { // the hold keeps gc from deleting what other hosts have yet to claim
      workspace.commit(null, _ -> VersionRecord.of(new CatalogChange.RecordLost()));
      notes.add(
          "the changes in the end of the recovery log are lost; before you accept that, run"
              + " 'intarsia repair' on every host that has live images, to restore their commits");
    }
    location.adoptPacks();
    workspace.reopenStore();
    RebuildIndex.run(location, workspace.keys(), (_, _) -> {});
    if (isLogCut) {
      location.forgetLostChanges();
    }
    for (LostCommit commit : commits) {
      notes.add(restore(commit));
    }
  }

  private List<LostCommit> missingCommits() throws IOException {
    Catalog catalog = workspace.catalog(); // saves them, if it has to go back
    List<LostCommit> missing = new ArrayList<>();
    for (LostCommit commit : LostCommit.list(workspace)) {
      if (commit.isMissing(catalog)) {
        missing.add(commit);
      } else {
        commit.forget();
      }
    }
    return missing;
  }

  private String restore(LostCommit commit) throws IOException {
    String subject = "the last commit of the live image '" + commit.name() + "'";
    if (LossWalk.of(workspace.store()).walk(commit.manifest())) {
      return "cannot restore %s, because the bucket lacks its data; to give it up, discard the live image or delete %s"
          .formatted(subject, commit.overlay());
    }
    String note = subject + " has been restored";
    if (commit.outdated(workspace.catalog()) != null) {
      new RestoredCommit(workspace, commit).run();
    } else if (commit.isMissing(workspace.catalog())) {
      String image = OrphanedVersions.name(commit.manifest());
      long version = new OrphanedVersions(workspace).add(image, commit.manifest()).number();
      note += " as %s@%d, because the store has lost that live image".formatted(image, version);
    }
    commit.forget();
    return note;
  }
}
