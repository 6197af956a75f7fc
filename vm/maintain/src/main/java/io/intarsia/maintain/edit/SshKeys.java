package io.intarsia.maintain.edit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.host.HostTool;
import io.intarsia.maintain.system.KeyGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lines for a user's {@code ~/.ssh/authorized_keys}, one character per byte. */
public record SshKeys(String user, List<String> lines) implements Login {
  private static final Pattern KEY =
      Pattern.compile("(?:^|\\s)(?:ssh|ecdsa|sk)-\\S+\\s+(AAAA[A-Za-z0-9+/]{40,}=*)(?:\\s|$)");

  /** Prints a line for each valid key. Its errors are ignored. */
  private static final HostTool KEYGEN = new HostTool("ssh-keygen", HostPackage.SSH, 255);

  private static final int PERMISSIONS = 0777;
  private static final int WRITABLE_BY_OTHERS = 0022;
  private static final int WRITABLE_BY_ALL = 0002;

  public static SshKeys read(String user, Path file) throws IOException {
    byte[] text = String.join("\n", publicKeys(file)).getBytes(UTF_8);
    return new SshKeys(user, new String(text, ISO_8859_1).lines().toList());
  }

  /** Reads OpenSSH public keys. Errors never quote the file, which may be a private key. */
  public static List<String> publicKeys(Path file) throws IOException {
    List<String> lines =
        WrittenText.read(file)
            .replace("\uFEFF", "")
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (lines.isEmpty()
        || lines.stream().anyMatch(line -> key(line).isEmpty())
        || KEYGEN.run(String.join("\n", lines), "-lf", "-").lines().count() != lines.size()) {
      throw new LibraryException(
          file + " must contain only complete OpenSSH public keys, like ~/.ssh/id_ed25519.pub");
    }
    return lines;
  }

  /** The key in a line, without options and comment; empty if there is none. */
  private static String key(String line) {
    Matcher key = KEY.matcher(line);
    return key.find() && !line.stripLeading().startsWith("#") ? key.group(1) : "";
  }

  @Override
  public void addTo(ImageFiles root, Consumer<String> warnings) throws IOException {
    GuestUser account = GuestUser.find(root, user);
    String directory = home(root, account) + "/.ssh";
    root.createDirectories(directory, 0700);
    if (!root.isDirectory(directory)) {
      throw new LibraryException(account.home() + "/.ssh in the image is a link or a file");
    }
    String file = directory + "/authorized_keys";
    if (!root.exists(file)) {
      root.write(file, "", 0600);
    }
    // Following a link could make the user the owner of an arbitrary file.
    if (!root.isFile(file) || status(root, file).links() > 1) {
      throw new LibraryException(
          account.home() + "/.ssh/authorized_keys in the image is a link or not a regular file");
    }
    List<String> all = GuestUser.lines(root, file);
    for (String line : lines) {
      Predicate<String> differs = old -> key(old).equals(key(line)) && !lines.contains(old);
      all.removeIf(differs.and(old -> KEY.matcher(old.strip()).lookingAt())); // has no options
      if (all.stream().anyMatch(differs)) {
        warnings.accept(
            "authorized_keys of '%s' already lists this key with options, such as from= or command=, so the line was not changed. To replace it, delete the line with a command in the same edit"
                .formatted(user));
      } else if (!all.contains(line)) {
        all.add(line);
      }
    }
    GuestUser.write(root, file, all);
    restrict(root, directory, account, 0700);
    restrict(root, file, account, 0600);
    GuestSshd sshd = new GuestSshd(root);
    if (sshd.isInstalled() && sshd.lacksHostKeys()) {
      new KeyGenerator(root).ensure();
    }
  }

  @Override
  public List<String> obstacles(ImageFiles root) throws IOException {
    GuestSshd sshd = new GuestSshd(root);
    List<String> obstacles = new ArrayList<>();
    if (sshd.isInstalled() && GuestUser.isLocked(root, user) && !sshd.usesPam()) {
      obstacles.add(
          "the account '%s' is locked and sshd does not use PAM, so it will refuse the keys. Set a password with --password, or allow only keys with: --chroot -- usermod -p '*' %1$s"
              .formatted(user));
    }
    if (sshd.isInstalled() && sshd.lacksHostKeys()) {
      obstacles.add(
          "the image has no SSH host keys, so sshd will not start unless they are generated at boot, which cloud-init does only if it finds a data source. To store keys that all copies of the image share, use: --keep-host-keys --chroot -- ssh-keygen -A");
    }
    return obstacles;
  }

  private String home(ImageFiles root, GuestUser account) throws IOException {
    String path = "/" + account.home();
    FileStatus home = root.target(path);
    if (home == null || !home.isDirectory()) {
      throw new LibraryException(
          "the home directory of '"
              + user
              + "', "
              + account.home()
              + ", is missing from the image");
    }
    int owner = (int) home.uid();
    // Debian's sshd accepts a home that the user's own group can write to.
    int unsafe = (int) home.gid() == account.gid() ? WRITABLE_BY_ALL : WRITABLE_BY_OTHERS;
    if ((owner != 0 && owner != account.uid()) || (home.mode() & unsafe) != 0) {
      throw new LibraryException(
          "sshd would ignore the keys of '"
              + user
              + "', because of the owner or permissions of "
              + account.home()
              + "; run 'intarsia edit' again with a chown or chmod command");
    }
    return root.resolve(path);
  }

  private static FileStatus status(ImageFiles root, String path) throws IOException {
    return FileStatus.read(root.call(Call.STAT, path, false));
  }

  /** Writes only what differs, so that a repeated edit changes nothing. */
  private static void restrict(ImageFiles root, String path, GuestUser owner, int mode)
      throws IOException {
    FileStatus file = status(root, path);
    if ((int) file.uid() != owner.uid() || (int) file.gid() != owner.gid()) {
      root.call(
          Call.CHOWN,
          path,
          Integer.toUnsignedLong(owner.uid()),
          Integer.toUnsignedLong(owner.gid()));
    }
    if ((file.mode() & PERMISSIONS) != mode) {
      root.call(Call.CHMOD, path, mode);
    }
  }

  @Override
  public String description() {
    return "add SSH keys for " + user;
  }
}
