package io.intarsia.boot.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds failed units in systemd's status messages. These never show all of them: systemd falls
 * silent once a login prompt has the console, and does not report a service that exits after it has
 * started.
 */
final class ConsoleFailures {
  private static final int MAX_FAILURES = 1000;
  private static final String UNIT = "[\\w:.@\\\\-]{1,255}";
  private static final List<String> TYPES =
      List.of("service", "mount", "socket", "swap", "automount");
  private static final Pattern FAILED =
      Pattern.compile(
          "\\[FAILED] Failed to (?:start|mount|listen on|activate swap|set up automount) (.{1,255}?)\\.? *$");
  private static final Pattern STARTED =
      Pattern.compile("\\[  OK  ] (?:Started|Finished|Mounted|Listening on) (.{1,255}?)\\.? *$");
  private static final Pattern HINT =
      Pattern.compile("See 'systemctl status \"?(" + UNIT + ")\"?'");

  /** Depending on StatusUnitFormat, a message has the name, the description, or both. */
  private static final Pattern NAMED =
      Pattern.compile("(" + UNIT + "\\.(?:" + String.join("|", TYPES) + "))(?: .*)?");

  /** With {@code quiet}, no hint follows, and the ellipsis may leave ten characters of the name. */
  private static final Pattern CUT_NAME = Pattern.compile("(" + UNIT + "?)\\.{3}(?!\\.).*");

  /** systemd 252 also cuts through its own colour codes. */
  private static final Pattern GAP = Pattern.compile("(?:…|\\.{3})(?:\\[?0m)?");

  private record Failure(String subject, String name) {}

  private ConsoleFailures() {}

  /** Takes a console log without control characters. */
  static FailedServices in(String log) {
    List<Failure> failures = new ArrayList<>();
    boolean awaitsHint = false;
    for (String line : GAP.matcher(log).replaceAll(FailedServices.ELLIPSIS).lines().toList()) {
      Matcher failed = FAILED.matcher(line);
      Matcher hint = HINT.matcher(line);
      Matcher started = STARTED.matcher(line);
      if (failures.size() == MAX_FAILURES) {
        break;
      } else if (failed.find()) {
        failures.add(new Failure(failed.group(1), name(failed.group(1))));
        awaitsHint = true;
      } else if (hint.find()) {
        String name = hint.group(1).replace("\\\\", "\\");
        failures.add(new Failure(awaitsHint ? failures.removeLast().subject() : name, name));
        awaitsHint = false;
      } else if (started.find()) {
        String subject = started.group(1);
        String name = name(subject);
        failures.removeIf(each ->
            (each.name().equals(name) && !name.contains(FailedServices.ELLIPSIS))
                || FailedServices.standsFor(each.subject(), subject));
        awaitsHint = false;
      }
    }
    return new FailedServices(failures.stream().map(Failure::name).toList(), false);
  }

  private static String name(String subject) {
    Matcher named = NAMED.matcher(subject);
    Matcher cut = CUT_NAME.matcher(subject);
    if (named.matches()) {
      return named.group(1);
    }
    return cut.matches() ? complete(cut.group(1)) : subject;
  }

  private static String complete(String start) {
    int type = start.lastIndexOf('.') + 1;
    List<String> types =
        TYPES.stream().filter(each -> type > 0 && each.startsWith(start.substring(type))).toList();
    return types.size() == 1
        ? start.substring(0, type) + types.getFirst()
        : start + FailedServices.ELLIPSIS;
  }
}
