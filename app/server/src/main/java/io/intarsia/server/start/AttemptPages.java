package io.intarsia.server.start;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An image's attempts of {@code patch}, and the evidence of each. */
final class AttemptPages {
  private static final int PAGE_SIZE = 100;

  private AttemptPages() {}

  static void list(Visit visit) throws IOException {
    String image = visit.part("image");
    ReleaseService releases = visit.library().releases();
    List<PatchAttempt> all = releases.attempts(image, ReleaseService.MAX_ATTEMPTS);
    visit.show(
        "Attempts to patch " + image,
        "attempts.jte",
        Map.of(
            "image", image,
            "attempts", Paginated.of(visit, all, PAGE_SIZE),
            "withEvidence", releases.attemptsWithEvidence(image)));
  }

  static void show(Visit visit) throws IOException {
    String image = visit.part("image");
    ReleaseService releases = visit.library().releases();
    PatchAttempt attempt = releases.attempt(image, visit.part("attempt"));
    Map<String, Object> values = new HashMap<>(Map.of("image", image, "attempt", attempt));
    PatchEvidence evidence = releases.evidence(image, attempt.id());
    if (evidence != null) {
      values.put("evidence", evidence);
    }
    visit.show("Attempt to patch " + image, "attempt.jte", values);
  }
}
