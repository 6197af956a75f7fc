package io.intarsia.maintain.edit;

import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.system.KeyGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The OpenSSH server of a mounted system. */
record GuestSshd(ImageFiles root) {
  /** openSUSE keeps its defaults below /usr. */
  private static final List<String> CONFIGS =
      List.of("/etc/ssh/sshd_config", "/usr/etc/ssh/sshd_config");

  boolean isInstalled() throws IOException {
    return new KeyGenerator(root).hasSshd();
  }

  boolean usesPam() throws IOException {
    return option("usepam").filter("yes"::equals).isPresent();
  }

  boolean lacksHostKeys() throws IOException {
    return !new KeyGenerator(root).exists()
        && list("/etc/ssh", "ssh_host_.*_key").isEmpty()
        && option("hostkey").isEmpty();
  }

  /** The first value counts, and distributions include their drop-ins at the top. */
  private Optional<String> option(String keyword) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String config : CONFIGS) {
      paths.addAll(list(config + ".d", ".*\\.conf"));
      paths.add(config);
    }
    for (String path : paths) {
      for (String line : root.isFile(path) ? GuestUser.lines(root, path) : List.<String>of()) {
        String[] words = line.strip().toLowerCase(Locale.ROOT).split("[\\s=\"]+", -1);
        if (words.length > 1 && words[0].equals(keyword)) {
          return Optional.of(words[1]);
        }
      }
    }
    return Optional.empty();
  }

  private List<String> list(String directory, String pattern) throws IOException {
    return root.list(directory).stream()
        .filter(entry -> entry.name().matches(pattern))
        .map(entry -> directory + "/" + entry.name())
        .toList();
  }
}
