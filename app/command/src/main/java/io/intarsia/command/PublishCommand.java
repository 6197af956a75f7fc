package io.intarsia.command;

import io.intarsia.command.report.PublishReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.Library;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

final class PublishCommand extends LibraryCommand {
  private static final Columns<Publication> TABLE =
      new Columns<Publication>()
          .left("IMAGE", Publication::image)
          .left("LINK", each -> Objects.toString(each.link(), "public"))
          .left("EXPIRES", each -> Objects.toString(each.expires(), "never"))
          .left("FOLLOWS DEFAULT", each -> each.followsDefault() ? "yes" : "no")
          .left("VERSIONS", each -> each.versions().toString().replaceAll("[^\\d ]", ""));

  private final Argument<ImageReference> image =
      optionalParameter("NAME[@V]", Converters::image, "Default: list what is published.");
  private final Argument<Boolean> secret = flag("--secret", "Create an unguessable link instead.");
  private final Argument<Duration> expires =
      option("--expires", "TIME", Durations::parse, "The link's lifetime, such as 12h or 30d.");
  private final Argument<Boolean> backups = flag("--allow-backups", "Publish VM backups too.");
  private final Argument<String> url = option("--url", "URL", "The server's URL, for the links.");
  private final Argument<Boolean> disable = flag("--disable", "Forbid and suspend all publishing.");
  private final Argument<Boolean> enable = flag("--enable", "Undo --disable.");

  PublishCommand(Intarsia program) {
    super(
        program,
        "publish",
        "Let anyone download an image from the server, without a login.",
        "Publishes version V, or the current and all future default versions.");
    examples("intarsia publish debian", "intarsia publish debian@2 --secret --expires 7d");
  }

  @Override
  protected int run(Library library) throws IOException {
    PublishService service = PublishService.of(library);
    boolean switches = enable.get() || disable.get();
    refuseIf(image.isAbsent() ? secret.get() : switches, "these options do not go together");
    refuseIf(!expires.isAbsent() && !secret.get(), "--expires requires --secret");
    if (!image.isAbsent()) {
      publish(service);
    } else if (switches) {
      service.setEnabled(!disable.get());
      printReport(
          json -> json.object().put("enabled", !disable.get()).endObject(),
          text -> text.line("publishing is " + (disable.get() ? "disabled" : "enabled")));
    } else {
      var all = service.list();
      printList(all, (json, each) -> json(json, each).endObject(), text -> TABLE.print(text, all));
    }
    return ExitStatus.DONE;
  }

  private void publish(PublishService service) throws IOException {
    long seconds = expires.isAbsent() ? 0 : Math.max(1, expires.get().toSeconds());
    var request = new PublishService.Request(image.get(), secret.get(), seconds, backups.get());
    var made = service.publish(request, program.progress());
    var address = program.server();
    String own = address != null && address.isHttp() ? address.toString() : "http://127.0.0.1:8470";
    String server = url.orElse(own).replaceFirst("/+$", "");
    String hint = url.isAbsent() ? "# Use --url to change the server's address.\n" : "";
    if (made.original() != null) {
      program.note("the original file is published too, and may hold more than the disk");
    }
    printResult(
        json ->
            json(json, made.publication())
                .put("url", PublishReport.url(server, made))
                .put("sha256", made.sha256())
                .endObject(),
        text -> text.line(hint + PublishReport.lines(server, made)));
  }

  private static JsonOutput json(JsonOutput json, Publication each) {
    json.object().put("image", each.image()).put("followsDefault", each.followsDefault());
    json.put("link", each.link()).put("expires", Objects.toString(each.expires(), null));
    json.array("versions");
    each.versions().forEach(json::add);
    return json.endArray();
  }
}
