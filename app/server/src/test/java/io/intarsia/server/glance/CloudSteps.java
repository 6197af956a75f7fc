package io.intarsia.server.glance;

import static io.intarsia.server.glance.CloudModel.COMMUNITY;
import static io.intarsia.server.glance.CloudModel.PROJECTS;
import static io.intarsia.server.glance.CloudModel.PUBLIC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.progress.Progress;
import io.intarsia.server.glance.CloudModel.Image;
import io.intarsia.server.glance.CloudModel.Offer;
import io.intarsia.server.glance.CloudModel.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Makes random changes, as administrator or as a project's member, to both a cloud and its model.
 */
final class CloudSteps {
  static final String ADMIN = "ops:admin";
  private static final byte[] NO_BODY = {};
  private static final int MAX_IMAGES = 2;
  private static final int MAX_VERSIONS = 4;

  final List<String> story = new ArrayList<>();
  private final CloudModel model;
  private final List<Cloud> servers;
  private final Random random;
  private final Path directory;
  private int counter;

  @FunctionalInterface
  private interface Change {
    void apply(LocalServices library) throws IOException;
  }

  CloudSteps(CloudModel model, List<Cloud> servers, Random random, Path directory) {
    this.model = model;
    this.servers = servers;
    this.random = random;
    this.directory = directory;
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void next() throws Exception {
    for (int told = story.size(); story.size() == told; ) {
      if (model.images.stream().filter(image -> !image.present().isEmpty()).count() < MAX_IMAGES) {
        create(any(PROJECTS));
      } else if (random.nextInt(4) == 0 && !model.offers().isEmpty()) {
        changeInCloud(any(model.offers()));
      } else {
        changeInLibrary(any(model.versions()));
      }
    }
  }

  private void create(String project) throws Exception {
    Image image = new Image("image" + ++counter, project);
    model.images.add(image);
    if (random.nextBoolean()) {
      checkIn(image, project + ":member", false);
      return;
    }
    String marker = newMarker();
    Offer offer = image.add(marker, disk(marker)).enterCloud();
    String json = "{\"name\":\"%s\",\"tags\":[\"%s\"]}".formatted(image.name, marker);
    offer.id = any(servers).image(project + ":member", json, offer.version.bytes);
    offer.tags = List.of(marker);
    offer.version.isUsed = true;
    offer.hasOwnAccess = true;
    image.name += "-" + offer.id.substring(0, 8);
    story.add(project + " uploads " + image.name);
  }

  private String actor(Image image) {
    return random.nextBoolean() ? ADMIN : image.owner + ":member";
  }

  private void changeInCloud(Offer offer) throws IOException {
    String token = actor(offer.version.image);
    switch (random.nextInt(9)) {
      case 0, 1, 2, 3 ->
          setVisibility(offer, token, any(List.of(PUBLIC, PUBLIC, COMMUNITY, "private")));
      case 4, 5 -> share(offer, token, any(PROJECTS));
      case 6 -> {
        boolean activates = Boolean.FALSE.equals(offer.isActive);
        String action = activates ? "/actions/reactivate" : "/actions/deactivate";
        assertThat(glance(token, "POST", offer, action, "")).isEqualTo(204);
        offer.isActive = activates;
      }
      case 7 -> {
        assertThat(glance(ADMIN, "GET", offer, "/file", "")).isEqualTo(200);
        offer.version.isUsed = true;
      }
      default -> {
        if (offer.version.image.removalDependsOnStates(offer.version)) {
          return;
        }
        assertThat(glance(token, "DELETE", offer, "", "")).isEqualTo(204);
        offer.version.isUsed = false;
        model.remove(offer.version);
      }
    }
  }

  private void setVisibility(Offer offer, String token, String visibility) throws IOException {
    boolean isAllowed =
        token.equals(ADMIN) || !visibility.equals(PUBLIC) || offer.atMost.contains(PUBLIC);
    String patch =
        "[{\"op\":\"replace\",\"path\":\"/visibility\",\"value\":\"%s\"}]".formatted(visibility);
    assertThat(glance(token, "PATCH", offer, "", patch)).isEqualTo(isAllowed ? 200 : 403);
    if (isAllowed && !visibility.equals("shared")) {
      Set<String> audience = visibility.equals("private") ? Set.of() : Set.of(visibility);
      offer.hasOwnAccess |= !audience.equals(offer.atMost);
      offer.setAudience(audience);
    }
  }

  /** Makes a project the only member. */
  private void share(Offer offer, String token, String member) throws IOException {
    setVisibility(offer, token, "shared");
    for (String project : PROJECTS) {
      assertThat(glance(token, "DELETE", offer, "/members/" + project, "")).isIn(204, 404);
    }
    assertThat(glance(token, "POST", offer, "/members", "{\"member\":\"" + member + "\"}"))
        .isEqualTo(200);
    offer.setAudience(Set.of(member));
    offer.hasOwnAccess = true;
  }

  private void changeInLibrary(Version version) throws Exception {
    Image image = version.image;
    String token = actor(image);
    if (!version.isPresent) {
      switch (random.nextInt(6)) {
        case 0, 1 -> undelete(version, token);
        case 2 -> collectGarbage();
        case 3 -> checkIn(image, token, false);
        default -> {}
      }
      return;
    }
    // The owner cannot name a deactivated version.
    String versionToken = version.isOpenTo(image.owner) ? token : ADMIN;
    switch (random.nextInt(14)) {
      case 0, 1, 2, 3, 4 -> checkIn(image, token, random.nextInt(8) == 0);
      case 5, 6, 7 -> setDefault(any(List.of(version, image.present().getLast())), token);
      case 8, 9 -> changeAccess(image, token, random.nextBoolean() ? PUBLIC : any(PROJECTS));
      case 10 -> {
        String name = "renamed" + ++counter;
        assertThat(api(token, "PUT", image, "/name/" + name, NO_BODY)).isEqualTo(200);
        image.name = name;
      }
      case 11 -> {
        String owner = any(PROJECTS);
        int status = api(token, "PUT", image, "/access?owner=openstack/" + owner, NO_BODY);
        assertThat(status).isEqualTo(token.equals(ADMIN) ? 200 : 403);
        image.owner = status == 200 ? owner : image.owner;
      }
      case 12 -> {
        if (image.removalDependsOnStates(version)) {
          return;
        }
        int status = api(versionToken, "DELETE", image, "/" + version.number, NO_BODY);
        if (!version.equals(image.byDefault()) || !isRefused(status, versionToken, image)) {
          assertThat(status).isEqualTo(200);
          model.remove(version);
        }
      }
      default -> applyRetention(image, token);
    }
  }

  private void checkIn(Image image, String token, boolean keepsDefault) throws Exception {
    if (image.present().size() >= MAX_VERSIONS) {
      return;
    }
    String marker = newMarker();
    byte[] disk = disk(marker);
    int status = api(token, "POST", image, keepsDefault ? "?keep-default=true" : "", disk);
    if (keepsDefault || !isRefused(status, token, image)) {
      assertThat(status).isEqualTo(200);
      Version previous = image.byDefault();
      image.pinned = keepsDefault ? previous : image.pinned;
      image.wasPinned |= keepsDefault;
      image.add(marker, disk);
      image.followDefault(previous, !token.equals(ADMIN));
    }
  }

  private void setDefault(Version version, String actor) throws IOException {
    Image image = version.image;
    String token = version.isOpenTo(image.owner) ? actor : ADMIN;
    Version previous = image.byDefault();
    if (version.equals(previous)) {
      return;
    }
    boolean unpins = version.equals(image.present().getLast());
    int status =
        unpins
            ? call(token, image, "unpins", library -> library.unsetDefault(image.name))
            : api(token, "PUT", image, "/default/" + version.number, NO_BODY);
    if (!isRefused(status, token, image)) {
      assertThat(status).isEqualTo(200);
      if (!unpins && !servers.getFirst().library.image(image.name).pinned()) {
        // It has undone a rollback, which ends the pin.
        assertThat(api(token, "PUT", image, "/default/" + version.number, NO_BODY)).isEqualTo(200);
      }
      image.pinned = unpins ? null : version;
      image.wasPinned |= !unpins;
      image.followDefault(previous, !token.equals(ADMIN));
    }
  }

  /** Members may be refused a new default. If they are not, the model forbids that it is public. */
  private static boolean isRefused(int status, String token, Image image) {
    boolean wasOpen =
        image.everAdmitted.contains(PUBLIC)
            || (image.everAdmitted.contains(COMMUNITY)
                && image.present().size() < image.versions.size());
    return status == 403 && !token.equals(ADMIN) && wasOpen;
  }

  private void changeAccess(Image image, String token, String audience) throws IOException {
    String subject = audience.equals(PUBLIC) ? "@everybody" : "openstack/" + audience;
    if (random.nextInt(3) == 0) {
      assertThat(api(token, "PUT", image, "/access?revoke=" + subject, NO_BODY)).isEqualTo(200);
      image.revoke(audience);
      return;
    }
    boolean isAllowed = token.equals(ADMIN) || !audience.equals(PUBLIC);
    assertThat(api(token, "PUT", image, "/access?grant=" + subject + ":read", NO_BODY))
        .isEqualTo(isAllowed ? 200 : 403);
    if (isAllowed) {
      image.grant(audience);
    }
  }

  private void applyRetention(Image image, String token) throws IOException {
    if (image.present().size() == 1) {
      return;
    }
    assertThat(api(token, "DELETE", image, "?keep-last=1", NO_BODY)).isEqualTo(200);
    for (Version old : image.present().subList(0, image.present().size() - 1)) {
      if (!old.equals(image.pinned) && (old.offer == null || !old.isUsed)) {
        model.remove(old);
      }
    }
  }

  private void undelete(Version version, String token) throws IOException {
    if (version.image.wasPinned) {
      return; // whether it becomes the default depends on its state
    }
    try {
      int status =
          call(
              token,
              version.image,
              "undeletes " + version.number,
              library ->
                  library.recovery().undelete(ReadRoutes.reference(version), Progress.none()));
      if (isRefused(status, token, version.image)) {
        return;
      }
      assertThat(status).isEqualTo(200);
    } catch (LibraryException e) {
      assertThat(version.mayBeFreed).as(e.getMessage()).isTrue();
      return;
    }
    Version previous = version.image.byDefault();
    version.isPresent = true;
    version.image.followDefault(previous, !token.equals(ADMIN));
  }

  private void collectGarbage() throws IOException {
    story.add("gc");
    // Freeing at once shows whether anything still needs a removed version.
    var library = any(servers).library;
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    library.gc(false, Progress.none());
    model.versions().forEach(version -> version.mayBeFreed = !version.isPresent);
  }

  private int glance(String token, String method, Offer offer, String path, String json)
      throws IOException {
    int status = any(servers).status(token, method, "images/" + offer.id + path, json);
    story.add(
        "%s %s (ID of %s)%s %s: %d".formatted(token, method, offer.version, path, json, status));
    return status;
  }

  private int api(String token, String method, Image image, String rest, byte[] body)
      throws IOException {
    String path = "/api/images/" + image.name + rest;
    var response = any(servers).send(token, method, path, "application/octet-stream", body);
    int status = response.statusCode();
    story.add(
        "%s %s %s: %s"
            .formatted(
                token, method, path, status == 200 ? status : new String(response.body(), UTF_8)));
    return status;
  }

  /** Makes a change that only remote calls offer, and returns the equivalent HTTP status. */
  private int call(String token, Image image, String what, Change change) throws IOException {
    story.add(token + " " + what + " in " + image.name);
    Cloud server = any(servers);
    try (LocalServices own = ReadRoutes.library(server, image.owner)) {
      change.apply(token.equals(ADMIN) ? server.library : own);
      return 200;
    } catch (NotAllowedException e) {
      return 403;
    }
  }

  private String newMarker() {
    return "marker%04d".formatted(++counter);
  }

  private byte[] disk(String marker) throws Exception {
    Path tree = directory.resolve(marker);
    Files.writeString(
        Files.createDirectories(tree.resolve("etc")).resolve("os-release"), "ID=debian");
    Files.writeString(
        Files.createDirectories(tree.resolve("var/lib/dpkg")).resolve("status"),
        "Package: " + marker + "\nStatus: install ok installed\nVersion: 1\n");
    Files.writeString(tree.resolve(marker), marker);
    Path file = Files.createFile(directory.resolve(marker + ".raw"));
    ProcessBuilder builder =
        new ProcessBuilder(
            "mke2fs", "-q", "-F", "-N", "32", "-d", tree.toString(), file.toString(), "128k");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    return Files.readAllBytes(file);
  }
}
