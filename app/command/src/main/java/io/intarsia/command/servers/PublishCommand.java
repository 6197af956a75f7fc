package io.intarsia.command.servers;

import io.intarsia.bytes.text.NameList;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.PublishReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

public final class PublishCommand extends LibraryCommand {
  private static final Columns<Publication> TABLE =
      new Columns<Publication>()
          .left("IMAGE", Publication::image)
          .left("LINK", each -> Objects.toString(each.link(), PublishService.PUBLIC))
          .left("EXPIRES", each -> Objects.toString(each.expires(), "never"))
          .left("FOLLOWS DEFAULT", each -> each.followsDefault() ? "yes" : "no")
          .left(
              "VERSIONS",
              each -> NameList.of(each.versions().stream().map(String::valueOf).toList(), " "));

  private final Argument<ImageReference> image =
      optionalVersion("The image or version to publish. Omit it to list what is published.");
  private final Argument<Boolean> secret = flag("--secret", "Publish only through a secret link.");
  private final Argument<Duration> expires =
      option(
          "--expires",
          "TIME",
          Durations::parse,
          "Make the secret link expire after TIME, such as 12h or 30d.");
  private final Argument<Boolean> backups = flag("--allow-backups", "Allow publishing VM backups.");
  private final Argument<String> url =
      option(
          "--url",
          "URL",
          "The server URL to use in the printed links. Default: the --store URL, if any; otherwise"
              + " http://127.0.0.1:8470.");
  private final Argument<Boolean> disable =
      flag("--disable", "Turn off publishing for the whole store, including existing links.");
  private final Argument<Boolean> enable = flag("--enable", "Undo --disable.");

  public PublishCommand(Intarsia program) {
    super(
        program,
        "Let anyone download an image from the server, without a login.",
        "Prints the URLs at which 'intarsia serve' offers the image. With @V, only that version is"
            + " published. Without @V, Intarsia publishes the current default version, and also"
            + " each version that becomes the default in the future.");
    examples("intarsia publish debian", "intarsia publish debian@2 --secret --expires 7d");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    PublishService service = library.publishing();
    boolean togglesPublishing = enable.get() || disable.get();
    refuseIf(
        image.isAbsent() ? secret.get() : togglesPublishing,
        image.isAbsent()
            ? "--secret requires an image name"
            : "--enable and --disable do not take an image name");
    refuseIf(!expires.isAbsent() && !secret.get(), "--expires requires --secret");
    if (!image.isAbsent()) {
      publish(service);
    } else if (togglesPublishing) {
      service.setEnabled(!disable.get());
      printReport(
          () -> new PublishingJson(!disable.get()),
          text -> text.line("publishing is " + (disable.get() ? "disabled" : "enabled")));
    } else {
      var all = service.list();
      printList(all, PublicationJson::of, text -> TABLE.print(text, all));
    }
    return ExitStatus.DONE;
  }

  private void publish(PublishService service) throws IOException {
    long seconds = expires.isAbsent() ? 0 : Math.max(1, expires.get().toSeconds());
    var request = new PublishService.Request(image.get(), secret.get(), seconds, backups.get());
    var published = service.publish(request, program.progress());
    var address = program.stores().server();
    boolean hasHttpAddress = address != null && address.isHttp();
    String defaultUrl =
        address != null && hasHttpAddress ? address.toString() : "http://127.0.0.1:8470";
    String server = url.orElse(defaultUrl).replaceFirst("/+$", "");
    String hint =
        hasHttpAddress || !url.isAbsent()
            ? ""
            : "# These links work only while 'intarsia serve' runs for this store.\n"
                + "# Use --url to change the server's address.\n";
    if (published.original() != null) {
      program.note(
          "the original file (--keep-file) is published too, including any snapshots and metadata"
              + " in it");
    }
    printResult(
        () -> PublishedJson.of(server, published),
        text -> {
          text.line(hint + "# Download page, to send to others");
          text.line(PublishReport.page(server, published));
          for (var each : PublishReport.recipes(server, published)) {
            text.line("# " + each.title() + "\n" + each.lines());
          }
        });
  }

  private record PublishingJson(boolean enabled) {}

  /// @param followsDefault whether future default versions become readable too
  /// @param link the ID that `unpublish --link` accepts; null if it is public
  /// @param expires null if it never expires
  /// @param versions the versions that are readable now
  record PublicationJson(
      String image,
      boolean followsDefault,
      @Nullable String link,
      @Nullable Instant expires,
      List<Integer> versions) {
    static PublicationJson of(Publication each) {
      return new PublicationJson(
          each.image(), each.followsDefault(), each.link(), each.expires(), each.versions());
    }
  }

  /// @param url the numbered link to the first disk's qcow2 file; a secret link is shown only once
  /// @param sha256 of that file
  /// @param page the link to the page that lists the version's files
  /// @param disks all disks, in order
  record PublishedJson(
      PublicationJson publicationKeys,
      String url,
      String sha256,
      String page,
      List<PublishedDiskJson> disks) {
    static PublishedJson of(String server, PublishService.Published published) {
      return new PublishedJson(
          PublicationJson.of(published.publication()),
          PublishReport.url(server, published, 0),
          published.sha256(),
          PublishReport.page(server, published),
          IntStream.range(0, published.disks().size())
              .mapToObj(disk ->
                  new PublishedDiskJson(
                      PublishReport.url(server, published, disk), published.disks().get(disk)))
              .toList());
    }
  }

  /// @param url the numbered link to its qcow2 file
  /// @param sha256 of that file
  private record PublishedDiskJson(String url, String sha256) {}
}
