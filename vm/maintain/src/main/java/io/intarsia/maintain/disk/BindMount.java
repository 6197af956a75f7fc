package io.intarsia.maintain.disk;

import java.util.regex.Pattern;

/**
 * A directory that the guest sees at two paths. Rules that go by path, such as those of a merge or
 * an SELinux policy, must apply to only one of them.
 */
public record BindMount(String source, String target) {
  private static final Pattern STANDARD =
      Pattern.compile("(?s)/(usr|etc|var|lib|bin|sbin|boot|opt)(/.*)?|/(home|root|srv|tmp)");

  /**
   * Whether the files belong at the target, as with {@code /data/opt} on {@code /opt}, rather than
   * at the source, as with {@code /usr} on {@code /srv/chroot/usr}.
   */
  public boolean belongsAtTarget() {
    boolean isStandard = STANDARD.matcher(target).matches();
    if (isAtOrBelow(target, source)) {
      return false;
    }
    return isStandard == STANDARD.matcher(source).matches()
        ? target.split("/", -1).length <= source.split("/", -1).length
        : isStandard;
  }

  /** The path at which the files belong. */
  public String home() {
    return belongsAtTarget() ? target : source;
  }

  /** The other path. */
  public String alias() {
    return belongsAtTarget() ? source : target;
  }

  /** False if the mount covers its own source. */
  public boolean hasAlias() {
    return !isAtOrBelow(source, target);
  }

  public static boolean isAtOrBelow(String path, String directory) {
    return directory.equals("/") || (path + "/").startsWith(directory + "/");
  }
}
