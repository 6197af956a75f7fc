package io.intarsia.server.glance;

import static io.intarsia.server.glance.CloudModel.PROJECTS;
import static io.intarsia.server.glance.CloudSteps.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.glance.CloudModel.Offer;
import io.intarsia.server.glance.CloudModel.Version;
import io.intarsia.server.glance.ReadRoutes.Route;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares two servers on one store with {@link CloudModel}, after each of a series of random
 * changes. {@code -Dintarsia.seeds=N} runs N consecutive seeds.
 */
@Tag("slow")
class CloudModelTest {
  private static final int STEPS = 30;
  private static final int ROUTES_AFTER_CHANGE = 4;

  private final CloudModel model = new CloudModel();

  /** Whether each project could read each version after the previous step. */
  private final Map<String, Boolean> couldRead = new HashMap<>();

  private int turn;

  static LongStream seeds() {
    long first = Long.getLong("intarsia.seed", 1);
    return LongStream.range(first, first + Long.getLong("intarsia.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void idsKeepTheirBytesAndProjectsReadWhatTheApiShows(long seed, @TempDir Path directory)
      throws IOException {
    Path store = directory.resolve("store");
    try (Cloud first = new Cloud(store);
        Cloud second = new Cloud(Libraries.open(store))) {
      assertThat(listedIds(first, ADMIN)).isEmpty(); // the first request gives the store its cloud
      List<Cloud> servers = List.of(first, second);
      CloudSteps steps = new CloudSteps(model, servers, new Random(seed), directory);
      try {
        for (int step = 0; step < STEPS; step++) {
          steps.next();
          checkImages(steps.any(servers));
          checkDeletedIds(steps.any(servers));
          checkOtherAccount(steps.any(servers));
          for (String project : PROJECTS) {
            checkImageApi(steps.any(servers), project);
            checkOtherRoutes(steps.any(servers), project, step == STEPS - 1);
          }
        }
      } catch (Exception | AssertionError e) {
        throw new AssertionError(
            "-Dintarsia.seed=" + seed + ": " + String.join("; ", steps.story), e);
      }
    }
  }

  private static Set<String> listedIds(Cloud server, String token) throws IOException {
    Set<String> ids = new HashSet<>();
    for (boolean hidden : List.of(false, true)) {
      server
          .images(token, "?visibility=all&member_status=all&os_hidden=" + hidden)
          .forEach(image -> ids.add(String.valueOf(image.get("id"))));
    }
    return ids;
  }

  private void checkImages(Cloud server) throws Exception {
    for (Version version : model.versions()) {
      if (version.manifest.isEmpty()) {
        version.manifest = server.library.show(ReadRoutes.reference(version)).summary().id();
      }
    }
    Set<String> added = listedIds(server, ADMIN);
    model.offers().forEach(offer -> added.remove(offer.id));
    List<Offer> expected = model.offers().stream().filter(offer -> offer.id.isEmpty()).toList();
    assertThat(added).as("new IDs").hasSameSizeAs(expected).noneMatch(model.deletedIds::contains);
    added.forEach(id -> expected.getFirst().id = id);
    for (Offer offer : model.offers()) {
      checkImage(server, offer);
    }
  }

  private static void checkImage(Cloud server, Offer offer) throws Exception {
    Map<String, @Nullable Object> shown = server.sendJson(ADMIN, "GET", "images/" + offer.id, "");
    offer.isActive =
        Objects.requireNonNullElse(offer.isActive, "active".equals(shown.get("status")));
    offer.isHidden =
        Objects.requireNonNullElse(offer.isHidden, Boolean.TRUE.equals(shown.get("os_hidden")));
    offer.tags = offer.tags == null ? shown.get("tags") : offer.tags;
    offer.wasEverListed |= !offer.isHidden;
    byte[] hash = MessageDigest.getInstance("SHA-512").digest(offer.version.bytes);
    assertThat(shown)
        .as("%s", offer.version)
        .containsEntry("status", offer.isActive ? "active" : "deactivated")
        .containsEntry("os_hidden", offer.isHidden)
        .containsEntry("owner", offer.version.image.owner)
        .containsEntry("tags", offer.tags)
        .containsEntry("os_hash_value", HexFormat.of().formatHex(hash));
    Set<String> audience = audience(server, offer.id, String.valueOf(shown.get("visibility")));
    assertThat(audience).as("the audience of %s", offer.version).isSubsetOf(offer.atMost);
    assertThat(offer.atLeast).as("those admitted to %s", offer.version).isSubsetOf(audience);
    offer.setAudience(audience);
  }

  private static Set<String> audience(Cloud server, String id, String visibility)
      throws IOException {
    if (!visibility.equals("shared")) {
      return visibility.equals("private") ? Set.of() : Set.of(visibility);
    }
    Set<String> projects = new HashSet<>();
    Object members = server.sendJson(ADMIN, "GET", "images/" + id + "/members", "").get("members");
    for (Object member : (List<?>) Objects.requireNonNull(members)) {
      projects.add(String.valueOf(Json.asObject(member).get("member_id")));
    }
    return projects;
  }

  private void checkDeletedIds(Cloud server) throws IOException {
    for (String id : model.deletedIds) {
      assertThat(server.status(ADMIN, "GET", "images/" + id + "/file", "")).as(id).isEqualTo(404);
      assertThat(server.status(ADMIN, "POST", "images", "{\"id\":\"" + id + "\"}"))
          .as(id)
          .isEqualTo(409);
    }
  }

  /** An account that no access list names reads the same images as an unrelated project. */
  private void checkOtherAccount(Cloud server) throws IOException {
    List<Version> offered = model.offers().stream().map(offer -> offer.version).toList();
    try (LocalServices guest = server.library.forUser(new Principal("guest", Set.of(), false))) {
      List<String> known =
          guest.transfer().known(offered.stream().map(each -> each.manifest).toList());
      assertThat(offered).allMatch(each -> known.contains(each.manifest) == each.isOpenTo("guest"));
    }
  }

  private void checkImageApi(Cloud server, String project) throws IOException {
    String token = project + ":reader";
    Set<String> listed = listedIds(server, token);
    for (Offer offer : model.offers()) {
      String what = project + " and the ID of " + offer.version;
      boolean isOpen = offer.version.isOpenTo(project);
      assertThat(listed.contains(offer.id)).as(what).isEqualTo(offer.isShownTo(project));
      if (offer.version.isUsed
          || !isOpen) { // a first download would exempt the version from retention
        HttpResponse<byte[]> file =
            server.send(token, "GET", "/image/v2/images/" + offer.id + "/file", "x/y", new byte[0]);
        assertThat(file.statusCode())
            .as(what)
            .isEqualTo(isOpen ? 200 : offer.isShownTo(project) ? 403 : 404);
        if (isOpen) {
          assertThat(file.body()).as(what).isEqualTo(offer.version.bytes);
        }
      }
    }
  }

  /**
   * The routes take turns, several at once where access has changed. The last step tries them all.
   */
  private void checkOtherRoutes(Cloud server, String project, boolean isLast) throws IOException {
    for (Version version : model.versions()) {
      boolean isOpen = version.isOpenTo(project);
      boolean mayRead = isOpen && version.isPresent;
      boolean isSame = Objects.equals(couldRead.put(project + version.marker, mayRead), mayRead);
      int count =
          isLast && version.isPresent ? ReadRoutes.ALL.size() : isSame ? 1 : ROUTES_AFTER_CHANGE;
      for (int i = 0; i < count; i++) {
        Route route = ReadRoutes.ALL.get(turn++ % ReadRoutes.ALL.size());
        if (version.isPresent || !isOpen || !route.reachesRemoved()) {
          assertThat(route.probe().reveals(server, project, version))
              .as("%s reads %s through %s", project, version, route.name())
              .isEqualTo(mayRead);
        }
      }
    }
  }
}
