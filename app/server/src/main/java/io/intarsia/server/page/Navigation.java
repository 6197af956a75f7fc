package io.intarsia.server.page;

import java.util.List;

/** The navigation bar. */
public final class Navigation {
  private static final List<Link> ALL =
      List.of(
          new Link("Images", "images", false),
          new Link("Live", "live", false),
          new Link("Backups", "backups", false),
          new Link("Jobs", "jobs", false),
          new Link("Activity", "activity", false),
          new Link("Nodes", "nodes", true),
          new Link("Store", "store", true),
          new Link("Users", "users", true));

  private Navigation() {}

  /**
   * A section of the web UI.
   *
   * @param first the first path segment of its pages
   * @param forAdministrators whether only administrators can use it
   */
  public record Link(String label, String first, boolean forAdministrators) {
    public PageUrl address() {
      return PageUrl.of(first);
    }

    /** Whether a page belongs to this section. */
    public boolean holds(Frame frame) {
      String path =
          frame
              .path()
              .replaceFirst("^/nightly/", "/jobs/")
              .replaceFirst("^/(upload|compare|provenance)\\b", "/images")
              .replaceFirst("^/notifications\\b", "/store");
      return path.equals("/" + first) || path.startsWith("/" + first + "/");
    }
  }

  public static List<Link> of(Frame frame) {
    return ALL.stream()
        .filter(link -> !link.forAdministrators() || frame.user().administrator())
        .filter(link -> !link.first().equals("nodes") || frame.isCluster())
        .toList();
  }
}
