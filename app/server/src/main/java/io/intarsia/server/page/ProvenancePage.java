package io.intarsia.server.page;

import io.intarsia.library.Libraries;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Map;

/** The graph of a version's ancestors and descendants. */
final class ProvenancePage {
  private ProvenancePage() {}

  static void show(Visit visit) throws IOException {
    ImageReference asked = visit.version();
    ProvenanceNode tree = visit.library().provenance(asked);
    VersionMarks marks = new VersionMarks(Libraries.images(visit.library()));
    visit.show(
        "Provenance of " + asked,
        "provenance.jte",
        Map.of(
            "picture",
            ProvenancePicture.of(tree, marks::of),
            "ancestors",
            visit.library().ancestors(asked)));
  }
}
