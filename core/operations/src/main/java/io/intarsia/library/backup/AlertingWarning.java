package io.intarsia.library.backup;

/**
 * A warning of a successful backup that lasts until someone acts, and so raises an alert. Its first
 * words identify it in the backup list.
 */
public enum AlertingWarning {
  NOT_FROZEN("the guest is not frozen"),
  BASE_NOT_COPIED("a base on a mirror does not fit on this host");

  private final String prefix;

  AlertingWarning(String words) {
    this.prefix = words + ": ";
  }

  public String with(String details) {
    return prefix + details;
  }

  public boolean matches(String warning) {
    return warning.startsWith(prefix);
  }
}
