package io.intarsia.cli.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The names that git, restic, Borg, Docker and the shell use for our commands. */
final class CommandSynonyms {
  private static final Map<String, List<String>> COMMANDS = new HashMap<>();

  static {
    put("checkin", "add", "commit", "create", "import", "load", "put", "store");
    put("checkout", "clone", "dd", "export", "get", "restore", "save");
    put("run", "boot", "launch");
    put("start", "resume", "up");
    put("shell", "attach", "ssh");
    put("copy", "cp", "scp", "transfer");
    put("stop", "halt", "kill", "poweroff", "shutdown");
    put("live", "ps");
    put("list", "images");
    put("versions", "reflog", "snapshots", "tags");
    put("show", "info", "inspect");
    put("ls", "dir", "ls-files", "ls-tree", "tree");
    put("cat", "dump");
    put("compare", "diff");
    put("search", "find", "grep", "locate");
    put("provenance", "history");
    put("log", "audit", "journal");
    put("access", "chmod", "chown", "acl", "share");
    put("user", "useradd", "adduser", "passwd", "account");
    put("label", "tag");
    put("rename", "mv", "move");
    put("remove", "delete", "del", "forget", "rm", "rmi");
    put("protect", "hold", "keep", "pin");
    put("gc", "compact", "prune");
    put("backups", "status");
    put("stats", "df", "du", "status");
    put("verify", "check", "fsck");
    put("rebuild", "rebuild-index");
    put("digest", "sha256sum", "hash");
  }

  private CommandSynonyms() {}

  private static void put(String command, String... others) {
    for (String other : others) {
      COMMANDS.computeIfAbsent(other, _ -> new ArrayList<>()).add(command);
    }
  }

  /** Returns our equivalents of another tool's command, if any. */
  static List<String> commands(String word) {
    return COMMANDS.getOrDefault(word, List.of());
  }
}
