package io.intarsia.library.record;

import org.jspecify.annotations.Nullable;

/**
 * Who could have chosen the bytes of a version; see docs/reference/trust.md.
 *
 * @param user the name for {@link Source#USER}, otherwise empty
 */
public record VersionTrust(Source source, String user) {
  public static final VersionTrust ADMINISTRATOR = of(Source.ADMINISTRATOR);
  public static final VersionTrust UNKNOWN = of(Source.UNKNOWN);

  /** Records store these names. */
  public enum Source {
    /** Only administrators with full rights. */
    ADMINISTRATOR,
    /** One other user with full rights, and perhaps administrators. */
    USER,
    OTHER_USERS,
    LIMITED_TOKEN,
    OPENSTACK,
    BACKUP,
    GUEST,
    UNKNOWN
  }

  public VersionTrust {
    user = source == Source.USER ? user : "";
  }

  public static VersionTrust of(Source source) {
    return new VersionTrust(source, "");
  }

  public static VersionTrust ofUser(String name) {
    return new VersionTrust(Source.USER, name);
  }

  /** A peer of an older release sends no trust. */
  public static VersionTrust orUnknown(@Nullable VersionTrust trust) {
    return trust == null ? UNKNOWN : trust;
  }

  /** Whether nobody trusts the version, nor anything that is made from it. */
  public boolean isUntrustedByAll() {
    return source != Source.ADMINISTRATOR && source != Source.USER;
  }

  /** The trust of a version that is made from both. It is never higher than either. */
  public VersionTrust and(VersionTrust other) {
    if (isUntrustedByAll() || other.source == Source.ADMINISTRATOR || equals(other)) {
      return this;
    }
    return source == Source.USER && other.source == Source.USER ? of(Source.OTHER_USERS) : other;
  }

  /** A clause that says where the version comes from. */
  public String reason() {
    return switch (source) {
      case ADMINISTRATOR -> "it comes from an administrator";
      case USER -> "it comes from the user " + user;
      case OTHER_USERS -> "it comes from other users";
      case LIMITED_TOKEN -> "it comes from a limited token or SSH key";
      case OPENSTACK -> "it comes from an upload through OpenStack";
      case BACKUP -> "it comes from a VM backup";
      case GUEST -> "it comes from a disk that a guest or another client could write";
      case UNKNOWN -> "its origin was not recorded";
    };
  }
}
