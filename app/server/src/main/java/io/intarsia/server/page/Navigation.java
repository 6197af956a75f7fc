package io.intarsia.server.page;

import java.util.List;

/** The links on top of every page. */
public final class Navigation {
  private static final List<Link> ALL =
      List.of(
          new Link("Images", "images", false),
          new Link("Live", "live", false),
          new Link("Backups", "backups", false),
          new Link("Upload", "upload", false),
          new Link("Compare", "compare", false),
          new Link("Jobs", "jobs", false),
          new Link("Nodes", "nodes", true),
          new Link("Store", "store", true),
          new Link("Users", "users", true));

  private Navigation() {}

  /**
   * A part of the pages.
   *
   * @param first part of the addresses that belong to it
   * @param forAdministrators whether others find nothing there
   */
  public record Link(String label, String first, boolean forAdministrators) {
    /** Where it leads. */
    public Address address() {
      return Address.of(first);
    }

    /** Whether a page belongs to this part. */
    public boolean holds(Frame frame) {
      String path = frame.path();
      return path.equals("/" + first) || path.startsWith("/" + first + "/");
    }
  }

  /** Those for the user of a page. */
  public static List<Link> of(Frame frame) {
    return ALL.stream()
        .filter(link -> !link.forAdministrators() || frame.user().administrator())
        .toList();
  }
}
