package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.store.StoreSettings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * OpenStack's rules outside the Image API. The image {@code web} has a private first version and a
 * public second one.
 */
class ProjectRulesTest {
  private static final String ADMIN = "ops:admin";
  private static final String OWNER = "one:member";

  @TempDir static Path directory = Path.of("");
  private static Cloud cloud;

  @BeforeAll
  static void start() throws IOException {
    cloud = new Cloud(directory.resolve("store"));
    String id = cloud.image(OWNER, "{\"name\":\"web\",\"visibility\":\"private\"}", new byte[] {1});
    cloud.library.rename("web-" + id.substring(0, 8), "web");
    send(OWNER, "POST", "/api/images/web");
    Object successor = cloud.images(ADMIN, "?name=web").getFirst().get("id");
    String patch = "[{\"op\":\"replace\",\"path\":\"/visibility\",\"value\":\"public\"}]";
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + successor, patch)).isEqualTo(200);
  }

  @AfterAll
  static void stop() throws IOException {
    cloud.close();
  }

  private static HttpResponse<byte[]> send(
      String token, String method, String path, String... headers) throws IOException {
    byte[] body =
        method.equals("POST") && path.startsWith("/api/images") ? new byte[] {2} : new byte[0];
    return cloud.send(token, method, path, "application/octet-stream", body, headers);
  }

  @ParameterizedTest
  @CsvSource({
    "one:member, PUT, images/web/access?grant=@everybody:read, 403",
    "one:member, PUT, images/web/access?grant=@staff:read, 403",
    "one:member, PUT, images/web/access?grant=openstack/two:write, 403",
    "one:member, PUT, images/web/access?owner=openstack/two, 403",
    "one:member, POST, images/web, 403",
    "one:member, DELETE, images/web/2, 403",
    "one:member, PUT, images/web/default/1, 403",
    "one:member, POST, tokens?purpose=x, 404",
    "one:member, POST, tokens?purpose=x&user=root, 403",
    "one:reader, POST, images/new, 403",
    "one:reader, DELETE, images/web/1, 403",
    "one:reader, POST, live/vm?image=web, 403",
    "two:member, GET, images/web/2/changes/web/1, 404",
    "two:member, POST, images/copy?derived-from=web@1, 404",
    "two:member, POST, images/copy?derived-from=web@2, 200",
  })
  void appliesTheRolesToTheHttpApi(String token, String method, String path, int status)
      throws IOException {
    assertThat(send(token, method, "/api/" + path).statusCode()).isEqualTo(status);
  }

  @Test
  void aNewOwnerOfOneVersionDoesNotGetThePrivateOne() throws IOException {
    Object id = cloud.images(ADMIN, "?name=web").getFirst().get("id");
    String patch = "[{\"op\":\"replace\",\"path\":\"/owner\",\"value\":\"two\"}]";
    assertThat(cloud.status(ADMIN, "PATCH", "images/" + id, patch)).isEqualTo(409);
    assertThat(cloud.library.image("web").owner()).isEqualTo("openstack/one");
  }

  @Test
  void membersCannotPublish() throws IOException {
    var request = new PublishService.Request(new ImageReference("web", 1), true, 0, false);
    try (LocalServices own = ReadRoutes.library(cloud, "one")) {
      assertThatThrownBy(() -> own.publishing().publish(request, Progress.none()))
          .isInstanceOf(NotAllowedException.class);
    }
  }

  @Test
  void defaultAccessDoesNotApplyToProjects() throws IOException {
    cloud.library.changeSettings(
        old -> new StoreSettings(old.options(), old.gc(), old.checksFrames(), old.heals(), 1));
    send(OWNER, "POST", "/api/images/own");
    assertThat(cloud.library.image("own").details().access()).isEmpty();
  }

  @Test
  void onlyAnAdministratorsGrantMakesAnImagePublic() throws IOException {
    var everybody = List.of(new AccessGrant("@everybody", AccessRight.READ));
    Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
    try (Library team = cloud.library.forUser(new Principal("team.test", Set.of(), false));
        Library other = cloud.library.forUser(new Principal("other.test", Set.of(), false))) {
      team.checkIn(CheckInRequest.of(disk, "team"), Progress.none());
      team.changeAccess("team", everybody);
      team.checkIn(CheckInRequest.of(disk, "team"), Progress.none());
      assertThat(other.versions("team")).hasSize(2);
    }
    assertThat(cloud.names("two:member", "")).doesNotContain("team");

    cloud.library.changeAccess("team", everybody);
    assertThat(cloud.names("two:member", "?visibility=public")).contains("team");
  }

  @Test
  void membersDoNotSeeEachOther() throws IOException {
    send(OWNER, "POST", "/api/images/shared");
    send(
        OWNER,
        "PUT",
        "/api/images/shared/access?grant=openstack/two:read&grant=openstack/three:read");
    for (String path : Set.of("/api/images/shared/access", "/api/images/shared/log")) {
      assertThat(new String(send(OWNER, "GET", path).body(), StandardCharsets.UTF_8))
          .contains("three");
      assertThat(new String(send("two:member", "GET", path).body(), StandardCharsets.UTF_8))
          .contains("openstack/one")
          .doesNotContain("three");
    }
  }

  /** Both enforce an access list without the OpenStack records. */
  @Test
  void mountsAndOtherStoresDoNotOpenThePrivateVersion() throws IOException {
    assertThat(cloud.library.image("web").details().access()).containsKey("@everybody");
    try (OpenTrees trees = cloud.library.openTrees()) {
      assertThat(trees.readers()).containsEntry("web", Set.of());
    }
    assertThat(cloud.library.transfer().images())
        .anyMatch(image -> image.name().equals("web") && image.access().isEmpty());
  }

  @Test
  void accessRulesAndServiceTokensOpenOnlyTheImageApi() throws IOException {
    String service = "X-Service-Token";
    assertThat(send("ruled:admin", "GET", "/api/tokens").statusCode()).isEqualTo(401);
    assertThat(send("ruled:admin", "GET", "/image/v2/images", service, "ruled:admin").statusCode())
        .isEqualTo(401);
    assertThat(
            send("ruled:member", "GET", "/image/v2/images", service, "nova:service").statusCode())
        .isEqualTo(200);
    assertThat(send("over:member", "GET", "/api/images", service, "nova:service").statusCode())
        .isEqualTo(401);
  }

  @Test
  void refusesAnUnknownLibraryUserAsOwner(@TempDir Path home) throws IOException {
    try (Cloud own = new Cloud(home.resolve("store"));
        AccountService accounts = Accounts.of(LibraryServices.of(own.library))) {
      accounts.addAccount(new Account("anna.test", Set.of(), false), null);
      String image = "images/" + own.image(OWNER, "{}", new byte[] {1});
      String patch = "[{\"op\":\"replace\",\"path\":\"/owner\",\"value\":\"intarsia:USER\"}]";
      assertThat(own.status(ADMIN, "PATCH", image, patch.replace("USER", "ana.test")))
          .isEqualTo(409);
      assertThat(own.status(ADMIN, "PATCH", image, patch.replace("USER", "anna.test")))
          .isEqualTo(200);
    }
  }
}
