package io.intarsia.cli.command.other;

import io.intarsia.command.table.CommandType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The names that git, restic, Borg, Docker and the shell use for our commands. */
final class CommandSynonyms {
  private static final Map<String, List<String>> COMMANDS = new HashMap<>();

  static {
    put(CommandType.CHECKIN, "add", "commit", "create", "import", "load", "put", "store");
    put(CommandType.CHECKOUT, "clone", "dd", "export", "get", "restore", "save");
    put(CommandType.RUN, "boot", "launch");
    put(CommandType.START, "resume", "up");
    put(CommandType.SHELL, "attach", "ssh");
    put(CommandType.COPY, "cp", "scp", "transfer");
    put(CommandType.STOP, "halt", "kill", "poweroff", "shutdown");
    put(CommandType.LIVE, "ps");
    put(CommandType.LIST, "images");
    put(CommandType.VERSIONS, "reflog", "snapshots", "tags");
    put(CommandType.SHOW, "info", "inspect");
    put(CommandType.LS, "dir", "ls-files", "ls-tree", "tree");
    put(CommandType.CAT, "dump");
    put(CommandType.COMPARE, "diff");
    put(CommandType.SEARCH, "find", "grep", "locate");
    put(CommandType.PROVENANCE, "history");
    put(CommandType.LOG, "audit", "journal");
    put(CommandType.ACCESS, "chmod", "chown", "acl", "share");
    put(CommandType.USER, "useradd", "adduser", "passwd", "account");
    put(CommandType.LABEL, "tag");
    put(CommandType.RENAME, "mv", "move");
    put(CommandType.REMOVE, "delete", "del", "forget", "rm", "rmi");
    put(CommandType.PROTECT, "hold", "keep", "pin");
    put(CommandType.GC, "compact", "prune");
    put(CommandType.BACKUPS, "status");
    put(CommandType.STATS, "df", "du", "status");
    put(CommandType.VERIFY, "check", "fsck");
    put(CommandType.REBUILD, "rebuild-index");
    put(CommandType.DIGEST, "sha256sum", "hash");
  }

  private CommandSynonyms() {}

  private static void put(CommandType command, String... others) {
    for (String other : others) {
      COMMANDS.computeIfAbsent(other, _ -> new ArrayList<>()).add(command.word);
    }
  }

  /** Returns our equivalents of another tool's command, if any. */
  static List<String> commands(String word) {
    return COMMANDS.getOrDefault(word, List.of());
  }
}
