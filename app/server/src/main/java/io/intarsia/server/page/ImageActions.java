package io.intarsia.server.page;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.library.history.NeededBase;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles the forms on an image's pages. The library checks permissions. */
final class ImageActions {
  private ImageActions() {}

  static void showSettings(Visit visit) throws IOException {
    ImageHeader head = ImageHeader.of(visit, ImageHeader.SETTINGS);
    visit.show("Settings for " + head.image().name(), "settings.jte", Map.of("head", head));
  }

  static void showAccess(Visit visit) throws IOException {
    ImageHeader head = ImageHeader.of(visit, ImageHeader.ACCESS);
    visit.show("Permissions for " + head.image().name(), "access.jte", Map.of("head", head));
  }

  static void describe(Visit visit) throws IOException {
    String image = visit.part("image");
    Form form = visit.form();
    ImageDetails now = visit.library().image(image).details();
    String before = Objects.requireNonNullElse(now.description(), "");
    String text = form.merged("description", before);
    List<ImageLabel> labels =
        LabelLines.changes(
            form.initial("labels", LabelLines.of(now.labels())), form.text("labels"));
    if (!labels.isEmpty()) {
      form.at("labels", () -> visit.library().label(image, labels));
    }
    if (!text.equals(before)) {
      form.at("description", () -> visit.library().describe(image, text.isEmpty() ? null : text));
    }
    visit.redirect(PageUrl.of("images", image));
  }

  static void lock(Visit visit) throws IOException {
    String image = visit.part("image");
    Form form = visit.form();
    String reason = form.text("reason");
    form.at(
        "reason",
        () ->
            visit.library().lock(image, reason.isEmpty() ? null : reason, form.isChecked("mine")));
    visit.redirect(PageUrl.of("images", image, "settings"));
  }

  static void unlock(Visit visit) throws IOException {
    visit.library().setLocked(visit.part("image"), false);
    visit.redirect(PageUrl.of("images", visit.part("image"), "settings"));
  }

  static void rename(Visit visit) throws IOException {
    String name = visit.form("name");
    if (!name.equals(visit.part("image"))) {
      visit.form().at("name", () -> visit.library().rename(visit.part("image"), name));
    }
    visit.redirect(PageUrl.of("images", name));
  }

  /** Grants a permission, or revokes it for {@code none}. */
  static void grant(Visit visit) throws IOException {
    String who = visit.form("who");
    String right = visit.form("right");
    if (who.isEmpty()) {
      throw visit.form().invalid("who", "specify a user or an @group");
    }
    List<AccessGrant> grants = List.of(new AccessGrant(who, right(right)));
    visit
        .form()
        .at(
            "who",
            () ->
                visit
                    .library()
                    .changeAccess(
                        visit.part("image"), grants, visit.form().isChecked("force-who")));
    visit.redirect(PageUrl.of("images", visit.part("image"), "access"));
  }

  private static @Nullable AccessRight right(String name) throws MalformedMessageException {
    try {
      return name.equals("none") ? null : AccessRight.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("invalid permission '" + name + "'", e);
    }
  }

  static void setOwner(Visit visit) throws IOException {
    String owner = visit.form("owner");
    if (owner.isEmpty()) {
      throw visit.form().invalid("owner", "specify the new owner");
    }
    visit
        .form()
        .at(
            "owner",
            () ->
                visit
                    .library()
                    .setOwner(visit.part("image"), owner, visit.form().isChecked("force-owner")));
    visit.redirect(PageUrl.of("images"));
  }

  /** Returns to the VM's page if the form names a VM, and otherwise to the version's. */
  static void protect(Visit visit, boolean isProtected) throws IOException {
    String image = visit.part("image");
    String vm = visit.form("uuid");
    Integer given = visit.version().version();
    int number = given == null ? number(visit) : given; // a damaged version cannot be shown
    visit.library().recovery().setProtected(new ImageReference(image, number), isProtected);
    visit.redirect(
        vm.isEmpty()
            ? PageUrl.of("images", image, number)
            : PageUrl.of("backups", image).with("uuid", vm));
  }

  static void askRemoval(Visit visit) throws IOException {
    int number = number(visit);
    ImageReference version = new ImageReference(visit.part("image"), number);
    // fails with the reason if removal is not allowed
    List<NeededBase> needed = visit.library().remove(version, true).neededBases();
    ImageHeader head = ImageHeader.of(visit, ImageHeader.VERSIONS, number);
    visit.show("Remove " + version + "?", "remove.jte", Map.of("head", head, "needed", needed));
  }

  static void remove(Visit visit) throws IOException {
    String image = visit.part("image");
    boolean isLast = visit.library().image(image).versions() == 1;
    visit.library().remove(new ImageReference(image, number(visit)), false);
    visit.redirect(isLast ? PageUrl.of("images") : PageUrl.of("images", image));
  }

  static int number(Visit visit) throws IOException {
    return visit.library().show(visit.version()).summary().version();
  }
}
