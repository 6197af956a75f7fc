package io.intarsia.server.page;

import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Map;

/** The graph of a version's ancestors and descendants. */
final class ProvenancePage {
  private ProvenancePage() {}

  static void show(Visit visit) throws IOException {
    ImageReference requested = visit.version();
    ProvenanceNode tree = visit.library().provenance(requested);
    VersionBadges marks = new VersionBadges(visit.library().images());
    visit.show(
        "Provenance of " + requested,
        "provenance.jte",
        Map.of(
            "picture",
            ProvenanceGraph.of(tree, marks::of),
            "ancestors",
            visit.library().ancestors(requested)));
  }
}
