package io.intarsia.remote.account;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A user who may come from elsewhere.
 *
 * @param name the same as in access lists, and of a user of the server's machine
 * @param groups without {@code @}
 * @param administrator may do everything
 * @param disabled may not log in, nor use tokens
 * @param subject who it is for the OpenID Connect issuer; null for a user with a password
 * @param takesOver asks that the user gets what a removed one of the same name had; not kept
 */
public record Account(
    String name,
    Set<String> groups,
    boolean administrator,
    boolean disabled,
    @Nullable String subject,
    boolean takesOver) {
  /** Most groups of one user. */
  public static final int MOST_GROUPS = 200;

  private static final Pattern GROUP =
      Pattern.compile("(?!everybody$)[^\\s\\p{C}@:,](?: ?[^\\s\\p{C}:,]){0,199}");
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,99}");

  public Account {
    groups = Set.copyOf(groups);
  }

  /** A user who gets nothing of a removed one. */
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
   * The owner of what a removed user had, once somebody else has the name: no user is called so.
   */
  public static String former(String name) {
    return name + " (removed)";
  }

  /** The same user, who gets what a removed one of the same name had, or does not. */
  public Account withTakesOver(boolean isWanted) {
    return new Account(name, groups, administrator, disabled, subject, isWanted);
  }

  /** Whether it can be the name of an account. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Whether it can be the name of a group, which access lists write with {@code @} before it. */
  public static boolean isGroup(String name) {
    return GROUP.matcher(name).matches();
  }

  /** The same user, allowed in or not. */
  public Account withDisabled(boolean isDisabled) {
    return new Account(name, groups, administrator, isDisabled, subject);
  }

  /** The same user in other groups. */
  public Account withGroups(Set<String> others) {
    return new Account(name, others, administrator, disabled, subject);
  }

  /** The same user, as administrator or not. */
  public Account withAdministrator(boolean isAdministrator) {
    return new Account(name, groups, isAdministrator, disabled, subject);
  }

  /** The same user, whom the issuer knows by this mark. */
  public Account withSubject(@Nullable String mark) {
    return new Account(name, groups, administrator, disabled, mark);
  }
}
