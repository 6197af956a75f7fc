package io.intarsia.boot.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a guest's systemd for its failed units, once the boot has finished. */
final class ServiceQuery {
  private static final Duration REPLY_TIME = Duration.ofMinutes(1);
  private static final String PREFIX = "failed ";
  private static final Pattern FAILED = Pattern.compile(PREFIX + "[\\w:.@\\\\-]{1,255}");

  /**
   * A service that keeps crashing may never reach the state "failed". Units that belong to a timer,
   * a login or a connection are left out, because they differ from one boot to the next.
   */
  private static final String SCRIPT =
      """
      now() { read -r up _ </proc/uptime; echo "${up%.*}"; }
      end=$(($(now) + patience))
      while :; do
        case $(systemctl is-system-running) in
        running | degraded) echo finished; sleep 5; break ;;
        initializing | starting) [ "$(now)" -lt $end ] || break; sleep 2 ;;
        *) break ;;
        esac
      done
      units=$(systemctl list-units --state=failed,auto-restart --full --plain --no-legend) || exit
      printf '%s\\n' "$units" | while read -r unit next _; do
        case $unit in *.*) ;; *) unit=$next ;; esac
        case $unit in '' | *.scope | user@0.service | *@[0-9]*-*.service) continue ;; esac
        properties=$(systemctl show -p Result -p Transient -p TriggeredBy -- "$unit")
        case $properties in *Result=success* | *Transient=yes* | *.timer*) continue ;; esac
        printf 'failed %s\\n' "$unit"
      done
      """;

  private ServiceQuery() {}

  /**
   * Returns null if systemd does not answer.
   *
   * @param patience how long to wait for the boot to finish
   */
  static @Nullable FailedServices run(GuestShell shell, Duration patience) throws IOException {
    GuestShell.Result result =
        shell.run("patience=" + patience.toSeconds() + "\n" + SCRIPT, patience.plus(REPLY_TIME));
    if (result == null || result.status() != 0) {
      return null;
    }
    List<String> lines = result.output().lines().toList();
    return new FailedServices(
        lines.stream()
            .filter(FAILED.asMatchPredicate())
            .map(line -> line.substring(PREFIX.length()))
            .toList(),
        lines.contains("finished"));
  }
}
