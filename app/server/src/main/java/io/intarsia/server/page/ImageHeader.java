package io.intarsia.server.page;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The header of all pages about one image: a summary and tabs.
 *
 * @param base the version of another image that its default version is derived from, or null
 * @param version the version shown
 * @param derived how many other images are derived from it
 * @param tab the current tab
 */
public record ImageHeader(
    ImageSummary image,
    Principal user,
    @Nullable String base,
    int version,
    int derived,
    String tab) {
  static final String VERSIONS = "Versions";
  static final String FILES = "Files";
  static final String PACKAGES = "Packages";
  static final String FAMILY = "Family tree";
  static final String DERIVED = "Derived";
  static final String PUBLISH = "Publishing";
  static final String ACCESS = "Permissions";
  static final String SETTINGS = "Settings";

  /** A tab, with the number of its items unless counting them is slow. */
  public record Tab(String label, @Nullable Integer count, PageUrl address) {}

  /** The header for an image's default version. */
  static ImageHeader of(Visit visit, String tab) throws IOException {
    return of(visit, tab, 0);
  }

  /** The header for a version, or for the default version if it is 0. */
  static ImageHeader of(Visit visit, String tab, int version) throws IOException {
    ImageSummary image = visit.library().image(visit.part("image"));
    int derived = DerivedImage.names(visit.library(), image.name()).size();
    int shown = version == 0 ? image.defaultVersion() : version;
    return new ImageHeader(image, visit.user(), base(visit, image), shown, derived, tab);
  }

  private static @Nullable String base(Visit visit, ImageSummary image) throws IOException {
    var version = new ImageReference(image.name(), image.defaultVersion());
    return visit.library().ancestors(version).stream()
        .filter(ancestor -> !ancestor.image().equals(image.name()))
        .findFirst()
        .map(Ancestor::toString)
        .orElse(null);
  }

  public List<Tab> tabs() {
    String name = image.name();
    List<Tab> tabs = new ArrayList<>();
    tabs.add(new Tab(VERSIONS, image.versions(), PageUrl.of("images", name)));
    tabs.add(new Tab(FILES, null, PageUrl.of("images", name, version, "files")));
    tabs.add(new Tab(PACKAGES, null, PageUrl.of("images", name, version, "packages")));
    tabs.add(new Tab(FAMILY, null, PageUrl.of("provenance", name, version)));
    tabs.add(new Tab(DERIVED, derived, PageUrl.of("images", name, "derived")));
    tabs.add(new Tab(PUBLISH, null, of("publish")));
    if (mayAdminister()) {
      tabs.add(
          new Tab(ACCESS, image.details().access().size(), PageUrl.of("images", name, "access")));
    }
    if (mayWrite()) {
      tabs.add(new Tab(SETTINGS, null, PageUrl.of("images", name, "settings")));
    }
    return tabs;
  }

  public boolean mayWrite() {
    return has(AccessRight.WRITE);
  }

  public boolean mayAdminister() {
    return has(AccessRight.ADMIN);
  }

  public boolean mayPublish() {
    return mayAdminister() && (user.administrator() || user.name().equals(image.owner()));
  }

  public boolean mayClone() {
    return new ImagePermissions(user).mayUse(user.name());
  }

  private boolean has(AccessRight right) {
    return new ImagePermissions(user).has(right, image.name(), image.owner(), image.details());
  }

  /** A URL under the version shown. */
  public PageUrl of(String... parts) {
    return PageUrl.of("images", image.name(), version).path(String.join("/", parts));
  }
}
