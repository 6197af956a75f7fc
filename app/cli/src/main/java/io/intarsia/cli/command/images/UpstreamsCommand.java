package io.intarsia.cli.command.images;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code intarsia upstreams}: lists the names that {@code checkin --upstream} accepts. */
public final class UpstreamsCommand extends Subcommand {
  public UpstreamsCommand(Intarsia program) {
    super(
        program,
        "List the images that 'checkin --upstream' can download.",
        "Every download is verified against a checksum list. The list's signature is checked only"
            + " if the entry names a keyring. With --verbose, the URLs are shown too.",
        "To add or replace an entry, put a table such as [debian-13] in"
            + " /etc/intarsia/upstreams.toml or ~/.config/intarsia/upstreams.toml. Its keys are"
            + " url, checksums and, optionally, keyring and description. Your own file takes"
            + " precedence.");
    examples("intarsia upstreams", "intarsia upstreams --verbose");
  }

  @Override
  public Integer call() throws IOException {
    List<Upstream> shown = new ArrayList<>();
    for (Upstream each : Upstreams.read(program).all()) {
      shown.add(
          new Upstream(
              each.name(), each.description(), each.source().withoutSecrets(), each.file()));
    }
    printList(
        shown,
        UpstreamJson::of,
        text -> {
          if (program.isVerbose()) {
            details(text, shown);
          } else {
            table(text, shown);
          }
        });
    return ExitStatus.DONE;
  }

  private static void table(TextOutput text, List<Upstream> upstreams) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"NAME", "DESCRIPTION", "VERIFICATION", "DEFINED IN"});
    for (Upstream each : upstreams) {
      rows.add(
          new String[] {
            each.name(), MessageLine.printable(each.description()), each.verification(), file(each)
          });
    }
    text.table(rows, "llll");
  }

  private static void details(TextOutput text, List<Upstream> upstreams) throws IOException {
    int width = "  description".length();
    for (Upstream each : upstreams) {
      text.line(each.name())
          .pair(width, "  description", MessageLine.printable(each.description()))
          .pair(width, "  url", each.source().url())
          .pair(width, "  checksums", Objects.requireNonNull(each.source().checksums()))
          .pair(width, "  keyring", Objects.requireNonNullElse(each.source().keyring(), "none"))
          .pair(width, "  defined in", file(each));
    }
  }

  private static String file(Upstream upstream) {
    return MessageLine.printable(Objects.requireNonNullElse(upstream.file(), "built-in list"));
  }

  /// @param description may be empty
  /// @param url without credentials
  /// @param checksums a URL without credentials, or a path
  /// @param keyring URL or path; null if no signature is checked
  /// @param file the file that defines the entry; null if it is built in
  record UpstreamJson(
      String name,
      String description,
      String url,
      String checksums,
      @Nullable String keyring,
      @Nullable String file) {
    static UpstreamJson of(Upstream each) {
      return new UpstreamJson(
          each.name(),
          each.description(),
          each.source().url(),
          Objects.requireNonNull(each.source().checksums()),
          each.source().keyring(),
          each.file());
    }
  }
}
