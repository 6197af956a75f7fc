package io.intarsia.maintain.edit;

import io.intarsia.maintain.mount.GuestPath;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The OpenSSH server of a mounted system. Its configuration is read only to give warnings. */
record GuestSshd(Path root) {
  /** openSUSE keeps its defaults below /usr. */
  private static final List<String> CONFIGS =
      List.of("/etc/ssh/sshd_config", "/usr/etc/ssh/sshd_config");

  /** What generates missing host keys at every boot on Fedora and RHEL, Arch, SUSE and Alpine. */
  private static final List<String> KEY_GENERATORS =
      List.of(
          "/usr/lib/systemd/system/sshd-keygen@.service",
          "/usr/lib/systemd/system/sshdgenkeys.service",
          "/usr/sbin/sshd-gen-keys-start",
          "/etc/init.d/sshd");

  boolean isInstalled() {
    return has("/usr/sbin/sshd") || has("/usr/bin/sshd");
  }

  boolean usesPam() throws IOException {
    return option("usepam").filter("yes"::equals).isPresent();
  }

  boolean lacksHostKeys() throws IOException {
    return list("/etc/ssh", "ssh_host_*_key").isEmpty()
        && option("hostkey").isEmpty()
        && KEY_GENERATORS.stream().noneMatch(this::has);
  }

  /** The first value counts, and distributions include their drop-ins at the top. */
  private Optional<String> option(String keyword) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String config : CONFIGS) {
      paths.addAll(list(config + ".d", "*.conf"));
      paths.add(config);
    }
    for (String path : paths) {
      Path file = GuestPath.file(root, path);
      for (String line : file == null ? List.<String>of() : GuestUser.lines(file)) {
        String[] words = line.strip().toLowerCase(Locale.ROOT).split("[\\s=\"]+", -1);
        if (words.length > 1 && words[0].equals(keyword)) {
          return Optional.of(words[1]);
        }
      }
    }
    return Optional.empty();
  }

  private List<String> list(String path, String glob) throws IOException {
    List<String> paths = new ArrayList<>();
    Path directory = GuestPath.directory(root, path);
    if (directory != null) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
        entries.forEach(entry -> paths.add(path + "/" + entry.getFileName()));
      }
    }
    return paths.stream().sorted().toList();
  }

  private boolean has(String path) {
    return GuestPath.file(root, path) != null;
  }
}
