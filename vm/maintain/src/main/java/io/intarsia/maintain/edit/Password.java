package io.intarsia.maintain.edit;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.host.HostTool;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;

/** A user's password, kept only as a salted SHA-512 crypt hash, which every Linux accepts. */
public final class Password implements Login {
  private static final HostTool OPENSSL = new HostTool("openssl", HostPackage.OPENSSL, 0);

  /** OpenSSL truncates longer passwords. */
  private static final int MAX_BYTES = 256;

  private final String user;
  private final String hash;

  private Password(String user, String hash) {
    this.user = user;
    this.hash = hash;
  }

  /** Reads the first line of a file. Errors omit the file's name, in case it is the password. */
  public static Password read(String user, Path file) throws IOException {
    String password;
    try {
      password = WrittenText.firstLine(WrittenText.read(file));
    } catch (IOException e) {
      throw new LibraryException(
          "cannot read the password of '"
              + user
              + (e.getCause() instanceof CharacterCodingException
                  ? "': the file is not UTF-8 text; save it as UTF-8"
                  : "': --password expects a text file that contains the password"));
    }
    if (password.isEmpty() || password.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new LibraryException(
          "the password of '" + user + "' must be 1 to " + MAX_BYTES + " bytes long");
    }
    String hash = OPENSSL.run(password + "\n", "passwd", "-6", "-stdin").strip();
    if (!hash.matches("\\$6\\$[./\\w$]+")) {
      throw new LibraryException("openssl did not return a password hash");
    }
    return new Password(user, hash);
  }

  @Override
  public void addTo(ImageFiles root, Consumer<String> warnings) throws IOException {
    GuestUser.find(root, user);
    long today = LocalDate.now(ZoneOffset.UTC).toEpochDay(); // so that it has not expired
    replace(root, "/etc/shadow", hash, Long.toString(today));
    replace(root, GuestUser.PASSWD, "x");
  }

  /** Sets the fields that follow the user's name. Only the shadow file can lack the user. */
  private void replace(ImageFiles root, String file, String... values) throws IOException {
    List<String> lines = GuestUser.lines(root, file);
    if (lines.stream().noneMatch(line -> line.startsWith(user + ":"))) {
      lines.add(user + "::::::::");
    }
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = lines.get(i).split(":", -1);
      if (fields[0].equals(user)) {
        if (fields.length <= values.length) {
          throw new LibraryException("invalid entry for '" + user + "' in the image's " + file);
        }
        System.arraycopy(values, 0, fields, 1, values.length);
        lines.set(i, String.join(":", fields));
      }
    }
    GuestUser.write(root, file, lines);
  }

  @Override
  public String description() {
    return "set the password of " + user;
  }
}
