package io.intarsia.remote.account;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A user who can log in remotely.
 *
 * @param name as in access lists; a local user of the server's host with this name is the same user
 * @param groups without {@code @}
 * @param administrator has all permissions
 * @param disabled cannot log in or use tokens
 * @param subject the OpenID Connect subject; null for a user with a password
 * @param takesOver whether to inherit what a removed account of the same name owned; not stored
 * @param email receives the alerts of the user's own images; null for none. In a change, null keeps
 *     the address, and an empty text removes it
 */
public record Account(
    String name,
    Set<String> groups,
    boolean administrator,
    boolean disabled,
    @Nullable String subject,
    boolean takesOver,
    @Nullable String email) {
  public static final int MAX_GROUPS = 200;

  private static final Pattern GROUP =
      Pattern.compile("(?!everybody$)[^\\s\\p{C}@:,](?: ?[^\\s\\p{C}:,]){0,199}");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,99}");

  private static final Pattern EMAIL =
      Pattern.compile("(?=.{3,254}$)[\\w%+'=-]+(\\.[\\w%+'=-]+)*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*");

  public Account {
    groups = Set.copyOf(groups);
  }

  /** An account without an e-mail address. */
  public Account(
      String name,
      Set<String> groups,
      boolean administrator,
      boolean disabled,
      @Nullable String subject,
      boolean takesOver) {
    this(name, groups, administrator, disabled, subject, takesOver, null);
  }

  /** An account that inherits nothing from a removed one. */
  public Account(
      String name,
      Set<String> groups,
      boolean administrator,
      boolean disabled,
      @Nullable String subject) {
    this(name, groups, administrator, disabled, subject, false);
  }

  /** A user with a password. */
  public Account(String name, Set<String> groups, boolean administrator) {
    this(name, groups, administrator, false, null);
  }

  /**
   * The owner recorded for a removed user's property once the name is reused. It is not a valid
   * account name.
   */
  public static String former(String name) {
    return name + " (removed)";
  }

  public Account withTakesOver(boolean inherits) {
    return new Account(name, groups, administrator, disabled, subject, inherits, email);
  }

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Whether this is a valid group name, without the {@code @} prefix of access lists. */
  public static boolean isGroup(String name) {
    return GROUP.matcher(name).matches();
  }

  public Account withDisabled(boolean isDisabled) {
    return new Account(name, groups, administrator, isDisabled, subject, false, email);
  }

  public Account withGroups(Set<String> newGroups) {
    return new Account(name, newGroups, administrator, disabled, subject, false, email);
  }

  public Account withAdministrator(boolean isAdministrator) {
    return new Account(name, groups, isAdministrator, disabled, subject, false, email);
  }

  public Account withSubject(@Nullable String newSubject) {
    return new Account(name, groups, administrator, disabled, newSubject, false, email);
  }

  public Account withEmail(@Nullable String address) {
    return new Account(name, groups, administrator, disabled, subject, takesOver, address);
  }

  /** Whether this is a single, plain ASCII e-mail address. */
  public static boolean isEmail(String address) {
    return EMAIL.matcher(address).matches();
  }
}
