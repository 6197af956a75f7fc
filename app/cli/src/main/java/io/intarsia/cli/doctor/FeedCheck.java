package io.intarsia.cli.doctor;

import io.intarsia.cli.command.modify.PatchCommand;
import io.intarsia.command.AdvisoryMirror;
import io.intarsia.command.Intarsia;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.store.error.NoSuchStoreException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Finds the feeds that would keep the patch timer from scanning its images. */
record FeedCheck(Intarsia timer) {
  Finding run() throws IOException {
    Map<String, String> environment = timer.streams().environment();
    PatchCommand patch = JobProgram.patchCommand(timer);
    if (!patch.hasOwnAdvisories()) {
      if (!AdvisoryMirror.isSet(environment)) {
        return Finding.skipped("patch downloads its feeds from osv.dev");
      }
      AdvisoryMirror.of(environment); // refuses plain http
    }
    Set<String> problems;
    try {
      problems = patch.feedProblems();
    } catch (NoSuchStoreException e) {
      return Finding.skipped("patch has no store yet");
    }
    return problems.isEmpty()
        ? Finding.ok("patch has current feeds for its images")
        : Finding.warning(String.join("; ", problems), ScanFindings.FEED_REMEDY);
  }
}
