package io.intarsia.maintain.cache;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies what decides which lists a system's package manager fetches and accepts: its sources,
 * settings, keys and passwords, and the files that they name. Systems that agree in these get the
 * same lists, and one learns nothing from the other's that it could not fetch itself.
 */
final class SourceSettings {
  private static final int MAX_PATHS = 1000;
  private static final int MAX_FILE_BYTES = 4 << 20;

  private static final List<String> SETTINGS =
      List.of("/etc/apt", "/etc/dnf", "/etc/yum", "/etc/yum.repos.d", "/etc/yum.conf");

  /** The programs stand for their version and architecture. */
  private static final List<String> OTHERS =
      List.of(
          "/usr/bin/apt-get",
          "/usr/bin/rpm",
          "/var/lib/dpkg/arch",
          "/etc/os-release",
          "/etc/pki/rpm-gpg");

  private static final List<String> CERTIFICATES =
      List.of("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt");

  private static final Pattern UNRELATED =
      Pattern.compile("/etc/(apt/(preferences|listchanges)|dnf/protected\\.d).*");

  /** Many packages add files to {@code apt.conf.d}. Only those with these settings count. */
  private static final Pattern APT_OPTION =
      Pattern.compile("(?i)acquire|\\bdir\\b|architecture|key|hashes|allow(un|ins)|include");

  /** The system's own name, which differs between images, is on such lines of /etc/hosts. */
  private static final Pattern OWN_NAME = Pattern.compile("127\\.0\\.1\\.1\\s.*|.*localhost.*");

  private static final Pattern NOT_IN_NAME = Pattern.compile("[^\\w.-]+");

  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \t]*(#(?!include|clear)|//).*\n?");
  private static final Pattern PATH = Pattern.compile("/[\\w./+@-]{1,500}");

  /** A repository inside the image, or settings in other places. */
  private static final Pattern LOCAL =
      Pattern.compile(
          "(?im)(?<!mirror\\+)\\b(file|copy):/(?!/*etc/pki/)|cdrom:\\[|^baseurl *= */"
              + "|\\bdir(::etc|\\s*[{\"])|rootdir|reposdir|#include");

  private final ImageFiles files;
  private final MessageDigest digest = MessageDigests.sha256();
  private final Deque<String> waiting = new ArrayDeque<>();
  private final Set<String> seen = new HashSet<>();
  private final Set<String> words = new HashSet<>();

  private SourceSettings(ImageFiles files) {
    this.files = files;
  }

  /** Null if the lists depend on more than this class reads. */
  static @Nullable String digest(ImageFiles files) throws IOException {
    SourceSettings settings = new SourceSettings(files);
    SETTINGS.forEach(settings::visit);
    OTHERS.forEach(settings::visit);
    while (!settings.waiting.isEmpty()) {
      if (settings.seen.size() > MAX_PATHS || !settings.add(settings.waiting.remove())) {
        return null;
      }
    }
    if (!settings.addHosts()) {
      return null;
    }
    return HexFormat.of().formatHex(settings.digest.digest());
  }

  /** Leaves out the lines with the system's own name, unless a setting has one of their names. */
  private boolean addHosts() throws IOException {
    String hosts =
        files.target("/etc/hosts") == null
            ? ""
            : files.read(files.resolve("/etc/hosts"), MAX_FILE_BYTES);
    if (hosts == null) {
      return false;
    }
    for (String line : hosts.toLowerCase(Locale.ROOT).lines().toList()) {
      if (!OWN_NAME.matcher(line).matches()
          || NOT_IN_NAME
              .splitAsStream(line)
              .skip(1)
              .anyMatch(name -> !name.isEmpty() && words.contains(name))) {
        digest.update(RawText.bytes(line + "\n"));
      }
    }
    return true;
  }

  private void visit(String path) {
    if (!UNRELATED.matcher(path).matches() && seen.add(path)) {
      waiting.add(path);
    }
  }

  private boolean add(String path) throws IOException {
    boolean isSetting = SETTINGS.stream().anyMatch(each -> (path + "/").startsWith(each + "/"));
    int type = files.targetType(path);
    if (type == FileStatus.DIRECTORY && (isSetting || OTHERS.contains(path))) {
      files.list(path).forEach(entry -> visit(path + "/" + entry.name()));
    }
    if (type != FileStatus.FILE) {
      return true;
    }
    String content = files.read(files.resolve(path), MAX_FILE_BYTES);
    if (content == null) {
      return false;
    }
    if (isSetting && !path.matches(".*\\.(gpg|asc)~?")) {
      content = COMMENT.matcher(content).replaceAll("");
      if (path.startsWith("/etc/apt/apt.conf.d/") && !APT_OPTION.matcher(content).find()) {
        return true;
      }
      if (LOCAL.matcher(content).find()) {
        return false;
      }
      PATH.matcher(content).results().limit(MAX_PATHS).forEach(name -> visit(name.group()));
      words.addAll(List.of(NOT_IN_NAME.split(content.toLowerCase(Locale.ROOT))));
      if (content.contains("https:")) {
        CERTIFICATES.forEach(this::visit);
      }
    }
    digest.update(RawText.bytes(path + "\0" + content.length() + "\0" + content));
    return true;
  }
}
