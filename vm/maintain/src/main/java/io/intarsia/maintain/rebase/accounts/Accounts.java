package io.intarsia.maintain.rebase.accounts;

import io.intarsia.library.extract.PosixAcl;
import io.intarsia.library.manifest.DirectoryEntry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Renumbers a base's users and groups, in its account files, file owners and ACLs. */
public final class Accounts {
  public static final String USERS = "/etc/passwd";
  public static final String GROUPS = "/etc/group";

  public static final List<String> FILES =
      List.of(USERS, GROUPS, "/etc/shadow", "/etc/gshadow", "/etc/subuid", "/etc/subgid");
  private static final Pattern MOUNT_OWNER = Pattern.compile("\\b([ug]id=)(\\d+)");

  private final Map<Long, Long> users;
  private final Map<Long, Long> groups;

  /** The maps give the new id for each uid and gid of the base that changes. */
  public Accounts(Map<Long, Long> users, Map<Long, Long> groups) {
    this.users = Map.copyOf(users);
    this.groups = Map.copyOf(groups);
  }

  /** The ID of each name in a passwd or group file. */
  static Map<String, Long> read(String text) {
    Map<String, Long> numbers = new LinkedHashMap<>();
    for (String line : text.split("\n", -1)) {
      String[] fields = line.split(":", -1);
      if (fields.length > 2 && fields[2].matches("[0-9]{1,10}")) {
        numbers.put(fields[0], Long.valueOf(fields[2]));
      }
    }
    return numbers;
  }

  /** The first name of each number. */
  public static Map<Long, String> names(String text) {
    Map<Long, String> names = new HashMap<>();
    read(text).forEach((name, number) -> names.putIfAbsent(number, name));
    return names;
  }

  /** Renumbers the ids in the base's passwd or group file. Other files are unchanged. */
  public String renumber(String path, String text) {
    boolean isUsers = path.equals(USERS);
    if (!isUsers && !path.equals(GROUPS)) {
      return text;
    }
    String[] lines = text.split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      String[] fields = lines[i].split(":", -1);
      if (fields.length > 3) {
        fields[2] = number(isUsers ? users : groups, fields[2]);
        fields[3] = isUsers ? number(groups, fields[3]) : fields[3];
        lines[i] = String.join(":", fields);
      }
    }
    return String.join("\n", lines);
  }

  /** Renumbers the mount options {@code uid=} and {@code gid=}. */
  public String renumberMounts(String fstab) {
    return MOUNT_OWNER
        .matcher(fstab)
        .replaceAll(
            id -> id.group(1) + number(id.group(1).equals("uid=") ? users : groups, id.group(2)));
  }

  private static String number(Map<Long, Long> changed, String text) {
    return text.matches("[0-9]{1,10}")
        ? changed.getOrDefault(Long.valueOf(text), Long.valueOf(text)).toString()
        : text;
  }

  /** Renumbers the owner, the group and the ACLs of an entry of the base. */
  public DirectoryEntry renumber(DirectoryEntry entry) {
    if (users.isEmpty() && groups.isEmpty()) {
      return entry;
    }
    return entry.withOwners(
        users.getOrDefault(entry.uid(), entry.uid()),
        groups.getOrDefault(entry.gid(), entry.gid()),
        entry.xattrs().stream().map(each -> PosixAcl.renumber(each, users, groups)).toList());
  }
}
