package io.intarsia.server.glance;

import java.util.regex.Pattern;

/**
 * Projects of OpenStack are users to the library, {@code openstack/ID}: no user of the machine and
 * no account can have such a name. To OpenStack, other users are projects {@code intarsia:NAME}.
 */
final class Projects {
  private static final String PROJECT = "openstack/";
  private static final String OTHER = "intarsia:";
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

  private Projects() {}

  /**
   * The library's name of a project.
   *
   * @throws GlanceException if no project can have this id
   */
  static String user(String project) throws GlanceException {
    String other = project.startsWith(OTHER) ? project.substring(OTHER.length()) : "";
    if (other.isEmpty()) {
      return ofCloud(project);
    }
    if (other.startsWith("@") || isProject(other)) {
      throw GlanceException.malformed("'" + other + "' is not a user of the library");
    }
    return other;
  }

  /** The same of a project that the identity service names: it never means another user. */
  static String ofCloud(String project) throws GlanceException {
    if (!ID.matcher(project).matches()) {
      throw GlanceException.malformed("invalid project ID '" + project + "'");
    }
    return PROJECT + project;
  }

  /** The project that a user of the library is to OpenStack. */
  static String project(String user) {
    return isProject(user) ? user.substring(PROJECT.length()) : OTHER + user;
  }

  static boolean isProject(String user) {
    return user.startsWith(PROJECT);
  }
}
