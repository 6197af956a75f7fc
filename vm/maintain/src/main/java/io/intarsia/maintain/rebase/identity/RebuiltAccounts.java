package io.intarsia.maintain.rebase.identity;

import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Hides the differences between the accounts of two bases that only come from a new build. */
record RebuiltAccounts(SystemFiles common, SystemFiles ours, SystemFiles theirs) {
  private static final String SHADOW = "/etc/shadow";
  private static final String SYSTEM_ID = "[1-9]\\d\\d";

  /** Recognizes a new build by a builder that always uses the same UUID. */
  boolean wereCreatedAgain() throws IOException {
    for (String path : List.of(Accounts.USERS, Accounts.GROUPS, SHADOW)) {
      Map<String, List<String>> their = records(theirs, path);
      for (List<String> before : records(common, path).values()) {
        List<String> now = their.getOrDefault(before.getFirst(), before);
        // The third field is the ID, or the date on which an account without a password was added.
        if (!now.get(2).equals(before.get(2)) && (before.get(1) + now.get(1)).matches("[x*!]+")) {
          return true;
        }
      }
    }
    return false;
  }

  /** The old base's account file, changed so that the merge ignores these differences. */
  String mergeBase(String path) throws IOException {
    Set<String> kept = keptAccounts(!path.matches("/etc/(group|gshadow)"));
    Map<String, List<String>> our = records(ours, path);
    Map<String, List<String>> their = records(theirs, path);
    StringBuilder text = new StringBuilder();
    for (String line : common.read(path).lines().toList()) {
      List<String> fields = Arrays.asList(line.split(":", -1));
      String name = fields.getFirst();
      List<String> other = their.get(name);
      if (path.equals(SHADOW) && fields.size() > 2 && other != null) {
        fields = passwordBase(fields, our.get(name), other);
      }
      if (!kept.contains(name)) {
        text.append(String.join(":", fields)).append('\n');
      }
    }
    return text.toString();
  }

  private static List<String> passwordBase(
      List<String> before, @Nullable List<String> our, List<String> their) {
    if (our == null) {
      return their; // an account that the image has removed stays removed
    }
    List<String> fields = new ArrayList<>(before);
    if (isSaltedAgain(before, our, their)) {
      fields.set(1, their.get(1));
    }
    if (hasOwnDate(before, our, their)) {
      fields.set(2, their.get(2));
    }
    return fields;
  }

  /** A build hashes the same password differently, which must not conflict with the image's own. */
  private static boolean isSaltedAgain(List<String> before, List<String> our, List<String> their) {
    return before.get(1).startsWith("$")
        && their.get(1).startsWith("$")
        && !our.get(1).equals(before.get(1));
  }

  /** The date of the last password change is that of the build, unless the image has its own. */
  private static boolean hasOwnDate(List<String> before, List<String> our, List<String> their) {
    return !our.get(2).equals(before.get(2)) && !their.get(2).equals("0");
  }

  /**
   * A build without a package lacks its service accounts. They stay, as they do when a package is
   * removed, because the image may still have the package or its data.
   */
  private Set<String> keptAccounts(boolean users) throws IOException {
    String path = users ? Accounts.USERS : Accounts.GROUPS;
    Map<String, List<String>> dropped = records(common, path);
    dropped.keySet().removeAll(records(theirs, path).keySet());
    Set<String> logins = usedLogins();
    dropped
        .values()
        .removeIf(fields -> !isService(fields, users) && !logins.contains(fields.getFirst()));
    return dropped.keySet();
  }

  private static boolean isService(List<String> fields, boolean isUser) {
    return fields.get(2).matches(SYSTEM_ID)
        && (!isUser
            || fields.getLast().matches(".*/(nologin|false)")
            || home(fields).startsWith("/var/"));
  }

  private static String home(List<String> user) {
    return SystemFiles.normalize(user.get(user.size() - 2));
  }

  /** The login accounts that the new base lacks, and that the image has used. */
  Set<String> usedLogins() throws IOException {
    Map<String, List<String>> dropped = records(ours, Accounts.USERS);
    dropped.keySet().retainAll(records(common, Accounts.USERS).keySet());
    dropped.keySet().removeAll(records(theirs, Accounts.USERS).keySet());
    Set<String> used = new TreeSet<>();
    for (List<String> user : dropped.values()) {
      String name = user.getFirst();
      boolean isUsed =
          !Objects.equals(records(common, SHADOW).get(name), records(ours, SHADOW).get(name))
              || (!home(user).isEmpty() && !SystemFiles.isSameBelow(home(user), common, ours, 0));
      if (isUsed && !isService(user, true)) {
        used.add(name);
      }
    }
    return used;
  }

  private static Map<String, List<String>> records(SystemFiles files, String path)
      throws IOException {
    Map<String, List<String>> records = new LinkedHashMap<>();
    files
        .read(path)
        .lines()
        .map(line -> Arrays.asList(line.split(":", -1)))
        .filter(fields -> fields.size() > 2)
        .forEach(fields -> records.put(fields.getFirst(), fields));
    return records;
  }
}
