package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.store.StoreSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What projects get from a store with {@code access.default write}. */
class CloudEntryTest {
  private static final String ADMIN = "ops:admin";
  private static final String USER = "shop:member";
  private static final List<AccessGrant> ALL_READ =
      List.of(new AccessGrant("@everybody", AccessRight.READ));

  @TempDir Path directory = Path.of("");
  private Cloud cloud;
  private int counter;

  @BeforeEach
  void start() throws IOException {
    cloud = new Cloud(create("store"));
  }

  @AfterEach
  void stop() throws IOException {
    cloud.close();
  }

  private LocalServices create(String name) throws IOException {
    LocalServices library = LocalServices.of(Libraries.create(directory.resolve(name), 1 << 16));
    setDefaultAccess(library, 2);
    return library;
  }

  private static void setDefaultAccess(LocalServices library, int access) throws IOException {
    library.changeSettings(
        old -> new StoreSettings(old.options(), old.gc(), old.checksFrames(), old.heals(), access));
  }

  private void checkIn(LocalServices library, boolean isCandidate) throws IOException {
    Path disk = Files.writeString(directory.resolve("disk"), "version " + ++counter);
    library.checkIn(CheckInRequest.of(disk, "web").withKeepDefault(isCandidate), Progress.none());
  }

  private LocalServices account() {
    return cloud.library.forUser(new Principal("anna.test", Set.of(), false));
  }

  private List<Integer> readByAccounts() throws IOException {
    try (LocalServices own = account()) {
      return own.versions("web").stream().map(VersionSummary::version).toList();
    }
  }

  private int api(String method, String path) throws IOException {
    byte[] body = method.equals("POST") ? new byte[] {1} : new byte[0];
    return cloud.send(USER, method, "/api/" + path, "application/octet-stream", body).statusCode();
  }

  private void setVisibility(String visibility) throws IOException {
    String id = cloud.library.inspection().cloudVersions("web").getLast().id();
    String patch =
        Json.write(List.of(Map.of("op", "replace", "path", "/visibility", "value", visibility)));
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + id, patch)).isEqualTo(200);
  }

  private void deleteFiles(String prefix) throws IOException {
    ServiceFiles files = cloud.library.serviceFiles();
    for (String file : files.list("")) {
      if (file.startsWith(prefix)) {
        files.change(file, _ -> null);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void defaultAccessAdmitsAccountsButNoProject(boolean precedesTheCloud) throws IOException {
    cloud.library.cloudImages().start();
    checkIn(cloud.library, false);
    checkIn(cloud.library, false);
    checkIn(cloud.library, true);
    if (precedesTheCloud) {
      deleteFiles("glance");
    }
    assertThat(cloud.names(USER, "?visibility=all")).isEmpty();
    assertThat(api("GET", "images/web/2/disks/0")).isEqualTo(404);
    assertThat(cloud.send(USER, "GET", "/api/log", "x/y", new byte[0]).body())
        .asString(StandardCharsets.UTF_8)
        .isEqualToIgnoringWhitespace("[]");
    assertThat(readByAccounts()).containsExactly(1, 2, 3);

    cloud.library.changeAccess("web", ALL_READ);
    assertThat(cloud.names(USER, "")).containsExactly("web");
  }

  @Test
  void notEvenAnAdministratorsUploadIsTrusted() throws IOException {
    cloud.image(ADMIN, "{}", new byte[] {1});
    var upload = new ImageReference(cloud.library.list().getFirst().name(), 1);
    assertThat(cloud.library.show(upload).distrust()).contains("OpenStack");
  }

  @Test
  void defaultAccessLetsNoProjectWrite() throws IOException {
    cloud.library.cloudImages().start();
    checkIn(cloud.library, false);
    assertThat(api("POST", "images/web?keep-default=true")).isEqualTo(403);
    cloud.library.changeAccess("web", List.of(new AccessGrant("openstack/shop", AccessRight.READ)));
    assertThat(api("POST", "images/web")).isEqualTo(403);
  }

  @Test
  void onlyARevocationEndsTheAccessOfAccounts() throws IOException {
    cloud.library.cloudImages().start();
    checkIn(cloud.library, false);
    setVisibility("public");
    checkIn(cloud.library, false);
    assertThat(cloud.names(USER, "")).containsExactly("web");
    setVisibility("private");
    cloud.sendJson(
        ADMIN,
        "DELETE",
        "images/" + cloud.images(USER, "?os_hidden=true").getFirst().get("id"),
        "");
    assertThat(readByAccounts()).containsExactly(2);

    cloud.library.changeAccess("web", List.of(new AccessGrant("@everybody", null)));
    setVisibility("public");
    setVisibility("private");
    assertThat(cloud.library.image("web").details().access()).isEmpty();
  }

  @Test
  void aFirstCandidateWaitsForItsRelease() throws IOException {
    cloud.library.cloudImages().start();
    checkIn(cloud.library, true);
    cloud.library.changeAccess("web", ALL_READ);
    checkIn(cloud.library, true);
    deleteFiles("glance-");
    assertThat(cloud.library.cloudImages().all()).isEmpty();
    assertThat(api("GET", "images/web/1/disks/0")).isEqualTo(404);

    cloud.library.setDefault("web", 2);
    assertThat(cloud.library.inspection().cloudVersions("web"))
        .extracting(CloudVersion::version)
        .containsExactly(2);
    assertThat(cloud.names(USER, "")).containsExactly("web");
  }

  /** Release 0.7.0 counted the default access as granted. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anImageThatWasPublicBeforeTheUpgradeStaysSo(boolean losesItsState) throws IOException {
    cloud.library.cloudImages().start();
    checkIn(cloud.library, false);
    String id = cloud.library.inspection().cloudVersions("web").getFirst().id();
    ServiceFiles files = cloud.library.serviceFiles();
    files.change("glance/" + id, text -> Objects.requireNonNull(text).replace("private", "public"));
    files.change(
        "glance-versions/1",
        text ->
            Objects.requireNonNull(text)
                .replace("\"granted\":[],\"defaultAccess\":true", "\"granted\":[\"@everybody\"]"));
    if (losesItsState) {
      deleteFiles("glance-versions");
    }
    checkIn(cloud.library, false);
    assertThat(cloud.names(USER, "")).containsExactly("web");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aReplicaTellsDefaultAccessFromAGrant(int accessOfReplica) throws IOException {
    setDefaultAccess(cloud.library, accessOfReplica);
    cloud.library.cloudImages().start();
    try (LocalServices source = create("source")) {
      checkIn(source, false);
      pushAll(source);
      assertThat(cloud.names(USER, "")).isEmpty();
      assertThat(readByAccounts()).containsExactly(1);

      source.changeAccess("web", List.of(new AccessGrant("@everybody", AccessRight.WRITE)));
      pushAll(source);
      assertThat(cloud.names(USER, "")).containsExactly("web");
    }
  }

  private void pushAll(LocalServices source) throws IOException {
    new PushAll(source.transfer(), cloud.library.transfer(), Progress.none(), null, RateLimit.NONE)
        .run(_ -> {});
  }
}
