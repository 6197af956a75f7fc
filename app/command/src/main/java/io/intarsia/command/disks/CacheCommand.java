package io.intarsia.command.disks;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.NearShare;
import io.intarsia.library.reference.LocalPath;
import java.io.IOException;

public final class CacheCommand extends LibraryCommand {
  private final Argument<Action> action = parameter("fill", Action.class, "The action to perform.");
  private final Argument<String> directory =
      optionalParameter(
          "DIR",
          "The cache directory, for later use with 'deploy --cache'. On a cluster node, omit DIR to"
              + " fill that node's cache. You do not need to stop the node.");
  private final Argument<Long> size =
      option(
          "--size",
          "SIZE",
          Sizes::parseLong,
          "The maximum amount of data to prefetch, such as 10GiB. Use 0 to delete the data that"
              + " this command fetched earlier. Required.");

  enum Action {
    fill
  }

  public CacheCommand(Intarsia program) {
    super(
        program,
        "Fill a local cache with data that many images have in common.",
        "Intarsia ranks the files inside the images by how many images contain them, and fetches"
            + " the most common ones first. Only the default version of each image is considered."
            + " The report shows how much of each image is cached. Running the command again, for"
            + " example after an interruption, fetches only what is missing.");
    withoutOtherStoreWarning();
    examples(
        "intarsia cache fill /srv/vm/base --size 10GiB",
        "intarsia --store cluster.toml cache fill --size 10GiB");
  }

  @Override
  protected void check() {
    refuseIf(size.isAbsent(), "specify how much to prefetch, as in --size 10GiB");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return switch (action.get()) {
      case fill -> fill(library);
    };
  }

  private int fill(LibraryServices library) throws IOException {

    String directoryName = directory.orNull();
    CacheResult result =
        library.fillCache(
            new CacheRequest(
                directoryName == null ? null : LocalPath.ofCache(FileArguments.path(directoryName)),
                size.get()),
            program.progress());
    result.warnings().forEach(program::note);
    if (result.sizeBytes() < size.get()) {
      program.note(
          "prefetching is limited to half of this host's cache (%s); to enlarge the cache, set local.cache-size in the cluster file or use 'intarsia node --cache-size'"
              .formatted(Sizes.text(result.sizeBytes())));
    }
    printReport(() -> result, text -> text(text, result));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, CacheResult result) throws IOException {
    if (!result.images().isEmpty()) {
      new Columns<NearShare>()
          .left("VERSION", NearShare::version)
          .right("DATA", image -> Sizes.text(image.dataBytes()))
          .right("CACHED", image -> Sizes.text(image.nearBytes()))
          .right("SHARE", image -> percent(image.nearBytes(), image.dataBytes()) + "%")
          .printFirstRows(text, result.images());
    }
    text.line(
        Sizes.text(result.filledBytes())
            + " of "
            + Sizes.text(result.sizeBytes())
            + " filled, "
            + Sizes.text(result.fetchedBytes())
            + " fetched, "
            + Durations.text(result.seconds()));
  }

  private static long percent(long part, long whole) {
    return whole == 0 ? 100 : (long) (100.0 * part / whole);
  }
}
