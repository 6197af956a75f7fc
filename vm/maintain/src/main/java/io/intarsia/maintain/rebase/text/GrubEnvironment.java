package io.intarsia.maintain.rebase.text;

/** GRUB's environment block, which is filled up with {@code #} to a fixed size. */
public final class GrubEnvironment {
  private static final String SIGNATURE = "# GRUB Environment Block\n";
  private static final int BYTES = 1024;

  private GrubEnvironment() {}

  static String withoutPadding(String text) {
    return text.startsWith(SIGNATURE) ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
  }

  /** Restores the size of an edited block. Any other text is returned as it is. */
  public static String padded(String text) {
    if (!text.startsWith(SIGNATURE) || text.length() % BYTES == 0) {
      return text;
    }
    String variables = withoutPadding(text);
    return variables + "#".repeat(BYTES - variables.length() % BYTES);
  }
}
