package io.intarsia.library.backup;

import io.intarsia.bytes.Passwords;
import org.jspecify.annotations.Nullable;

/**
 * One try to back up a VM. It has a version, an error, or both where a later step failed.
 *
 * @param vm its name in libvirt
 * @param uuid its UUID
 * @param host the machine that has it
 * @param image takes its backups
 * @param version the version that was made, or null
 * @param error what went wrong, or null
 */
public record BackupAttempt(
    String vm,
    String uuid,
    String host,
    String image,
    @Nullable Integer version,
    @Nullable String error) {

  private static final int MAX_NAME_LENGTH = 255;
  private static final int MAX_ERROR_LENGTH = 1000;

  /**
   * Each text becomes one line. Names are cut after 255 characters, the error after 1,000. The
   * error loses the passwords in its addresses.
   */
  public BackupAttempt {
    vm = line(vm, MAX_NAME_LENGTH);
    uuid = line(uuid, MAX_NAME_LENGTH);
    host = line(host, MAX_NAME_LENGTH);
    image = line(image, MAX_NAME_LENGTH);
    error = error == null ? null : line(Passwords.hidden(error), MAX_ERROR_LENGTH);
  }

  private static String line(String text, int maxLength) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(maxLength)
        .forEach(c -> line.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
    return line.toString();
  }
}
