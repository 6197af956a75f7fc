package io.intarsia.maintain.mount;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps symbolic links inside an image whose files the host's kernel resolves.
 *
 * <p>Each target is shown as some {@code ../}, no more than the link has parent directories, and
 * then names without {@code ..}. Following such links can never leave the image.
 */
final class GuestLinks {
  /** Stands between the way up to the root and an absolute target: {@code ../.././/etc/hosts}. */
  private static final String ROOT = "./";

  private static final Pattern SHOWN_ABSOLUTE = Pattern.compile("(?s)(?:\\.\\./)*+\\./(/.*)");
  private static final Pattern ONLY_LEADING_PARENTS =
      Pattern.compile("(?s)(?:\\.\\./+)*+(?:\\.\\.|(?!(?:.*/)?\\.\\.(?:/|\\z)).*)");

  private GuestLinks() {}

  /** The target that the host sees, for a link in a directory this far below the root. */
  static String shown(String target, int depth) {
    boolean isAbsolute = target.startsWith("/");
    int parents = 0;
    Deque<String> names = new ArrayDeque<>();
    for (String name : target.split("/", -1)) {
      if (name.equals("..")) {
        parents += names.pollLast() == null ? 1 : 0;
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.add(name);
      }
    }
    if (isAbsolute) {
      boolean isPlain = !(target + "/").contains("/../");
      return "../".repeat(depth) + ROOT + (isPlain ? target : "/" + String.join("/", names));
    } else if (parents <= depth && ONLY_LEADING_PARENTS.matcher(target).matches()) {
      return target;
    }
    return "../".repeat(Math.min(parents, depth))
        + (names.isEmpty() ? "." : String.join("/", names));
  }

  /** The target to store. A copy of an absolute link, as made by {@code cp -a}, stays absolute. */
  static String stored(String target) {
    Matcher absolute = SHOWN_ABSOLUTE.matcher(target);
    return absolute.matches() ? absolute.group(1) : target;
  }
}
