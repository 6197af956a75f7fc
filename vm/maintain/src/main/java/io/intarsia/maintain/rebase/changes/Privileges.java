package io.intarsia.maintain.rebase.changes;

import io.intarsia.library.edited.LineCounts;
import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** What lets a system's accounts log in or gain control of it. */
record Privileges(Set<String> users, Set<Privilege> all) {
  private static final String SHADOW = "/etc/shadow";
  private static final String GROUP_SHADOW = "/etc/gshadow";
  private static final String NO_EXPIRY = "no expiry";
  private static final Set<String> GROUPS =
      Set.of(
          "root",
          "sudo",
          "wheel",
          "admin",
          "adm",
          "shadow",
          "disk",
          "kmem",
          "staff",
          "docker",
          "lxd",
          "incus-admin",
          "libvirt",
          "systemd-journal");
  private static final Pattern SUDO_GROUP = Pattern.compile("(?m)^[ \\t]*%([\\w.-]+)\\s");
  private static final Pattern NO_SHELL = Pattern.compile(".*/(nologin|false|true)|/dev/null");
  private static final Pattern NO_PASSWORD = Pattern.compile("[!*].*|x");

  /** A user's privilege, and the file that grants it. */
  private record Privilege(String path, String user, String what) {}

  /** Whether a file of the result grants what neither the image nor its base has meant to. */
  static boolean areRegained(Changes changes, Side result, String path) throws IOException {
    Privileges common = of(changes.common());
    Privileges ours = of(changes.ours());
    Privileges theirs = of(changes.theirs());
    for (Privilege each : of(result).all) {
      boolean isGranted =
          common.all.contains(each)
              ? ours.all.contains(each)
                  && (theirs.all.contains(each) || !theirs.users.contains(each.user))
              : ours.all.contains(each) || theirs.all.contains(each);
      if (each.path.equals(path)
          && !isGranted
          && (ours.users.contains(each.user)
              || (!each.what.equals(NO_EXPIRY)
                  && (common.users.contains(each.user)
                      || theirs.users.contains(each.user)
                      || changes.ours().edit(LineCounts.USERS).hasRemoved(each.user))))) {
        return true;
      }
    }
    return false;
  }

  private static Privileges of(Side side) throws IOException {
    Set<String> privileged = privilegedGroups(side.files());
    Set<Privilege> all = new HashSet<>();
    Map<String, String> groups = new HashMap<>();
    for (String path : List.of(Accounts.GROUPS, GROUP_SHADOW)) {
      for (String[] group : records(side, path, 4)) {
        if (privileged.contains(group[0])) {
          groups.putIfAbsent(group[2], group[0]);
          for (String member : group[3].split(",", -1)) {
            all.add(new Privilege(path, member, group[0]));
          }
        }
      }
    }
    Set<String> users = new HashSet<>();
    for (String[] user : records(side, Accounts.USERS, 7)) {
      users.add(user[0]);
      addIf(all, !NO_SHELL.matcher(user[6]).matches(), Accounts.USERS, user, "shell");
      addIf(all, !NO_PASSWORD.matcher(user[1]).matches(), Accounts.USERS, user, user[1]);
      addIf(all, user[2].equals("0"), Accounts.USERS, user, "user ID 0");
      addIf(all, groups.containsKey(user[3]), Accounts.USERS, user, "group " + groups.get(user[3]));
    }
    Set<String> expiring = new HashSet<>();
    for (String[] user : records(side, SHADOW, 8)) {
      addIf(all, !NO_PASSWORD.matcher(user[1]).matches(), SHADOW, user, user[1]);
      if (!user[7].matches("|-1")) {
        expiring.add(user[0]);
      }
    }
    users.stream()
        .filter(user -> !expiring.contains(user))
        .forEach(user -> all.add(new Privilege(SHADOW, user, NO_EXPIRY)));
    return new Privileges(users, all);
  }

  private static void addIf(
      Set<Privilege> to, boolean isGranted, String path, String[] user, String what) {
    if (isGranted) {
      to.add(new Privilege(path, user[0], what));
    }
  }

  private static Set<String> privilegedGroups(SystemFiles files) throws IOException {
    StringBuilder rules = new StringBuilder(files.read("/etc/sudoers"));
    for (String name : files.children("/etc/sudoers.d").keySet()) {
      rules.append('\n').append(files.read("/etc/sudoers.d/" + name));
    }
    Set<String> groups = new HashSet<>(GROUPS);
    SUDO_GROUP.matcher(rules).results().forEach(each -> groups.add(each.group(1)));
    return groups;
  }

  private static List<String[]> records(Side side, String path, int fields) throws IOException {
    return side.files()
        .read(path)
        .lines()
        .map(line -> line.split(":", -1))
        .filter(each -> each.length >= fields)
        .toList();
  }
}
