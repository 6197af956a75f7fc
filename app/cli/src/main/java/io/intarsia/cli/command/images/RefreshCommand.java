package io.intarsia.cli.command.images;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.CheckInReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.release.HoldReason;
import io.intarsia.remote.download.Origin;
import io.intarsia.remote.download.Source;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class RefreshCommand extends LibraryCommand {
  private static final String FAILED = "failed";

  private final Argument<String> name =
      optionalParameter(
          "NAME", Converters::name, "An image that was checked in from a URL or with --upstream.");
  private final Argument<Boolean> all =
      flag("--all", "Refresh every image that you checked in from a URL or with --upstream.");
  private final Argument<Boolean> trust =
      flag(
          "--trust",
          "Trust the download URL of NAME from now on. Required if the URL was recorded by another"
              + " user or on another host. Review the URL with 'intarsia show' first.");
  private final Argument<Boolean> force =
      flag(
          "--force",
          "Store the download of NAME even if it looks truncated, or older than the last one.");
  private final Argument<Boolean> keepDefault = keepDefaultFlag();

  /// @param status `updated`, `unchanged`, `skipped` or `failed`
  /// @param version the version that matches the source
  private record RefreshedJson(
      String image,
      String status,
      @Nullable Long version,
      @Nullable String problem,
      List<Gap> gaps) {}

  public RefreshCommand(Intarsia program) {
    super(
        program,
        "Download an image again if its source has changed.",
        "Downloads the image from the same URL and with the same options as last time. A new"
            + " version is stored only if the file has changed and is a plausible successor: a"
            + " complete disk image, and no older release. With --all, a failed download does not"
            + " stop the other downloads, but the exit status is 1. It is 5 if an image that you"
            + " may change is skipped, because you do not trust its URL.",
        "If you have changed the default version, the download is only a candidate. 'intarsia"
            + " patch' carries your changes over to it.",
        "An image that was checked in with --upstream follows its entry in 'intarsia upstreams',"
            + " even if the entry's URLs have changed.");
    examples("intarsia refresh debian", "intarsia refresh --all");
  }

  @Override
  protected void check() {
    refuseIf(name.isAbsent() != all.get(), "specify either NAME or --all");
    refuseIf(trust.get() && all.get(), "--trust requires NAME, not --all");
    refuseIf(force.get() && all.get(), "--force requires NAME, not --all");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<RefreshedJson> outcomes = all.get() ? refreshAll(library) : List.of(refreshNamed(library));
    printIfJson(() -> outcomes);
    if (outcomes.isEmpty() && !program.json()) {
      program.hint("nothing to refresh: no image was checked in from a URL");
    }
    return outcomes.stream().anyMatch(each -> each.status.equals(FAILED))
        ? ExitStatus.FAILED
        : ExitStatus.DONE;
  }

  private RefreshedJson refreshNamed(LibraryServices library) throws IOException {
    LastDownload last = LastDownload.of(library, name.get());
    if (last == null) {
      throw new LibraryException(
          "no version of '"
              + name.get()
              + "' came from a URL; use 'intarsia checkin URL "
              + name.get()
              + "' first");
    }
    TrustedSources trusted = new TrustedSources(program);
    Source source = trusted.find(last.version(), last.origin());
    if (source == null) {
      if (!trust.get() || needsCompleteUrl(last)) {
        throw new LibraryException(untrusted(last));
      }
      source = last.origin().source();
      trusted.add(last.version(), last.origin(), source);
    }
    return refresh(library, last, source);
  }

  private List<RefreshedJson> refreshAll(LibraryServices library) throws IOException {
    List<RefreshedJson> outcomes = new ArrayList<>();
    for (String image : library.inspection().imagesWithNote(Origin.PREFIX)) {
      try {
        LastDownload last = LastDownload.of(library, image);
        if (last == null) {
          continue;
        }
        Source source = new TrustedSources(program).find(last.version(), last.origin());
        if (source == null) {
          program.note("skipped: " + untrusted(last));
          // Only an image that this user may change is a gap.
          List<Gap> gaps =
              library.releases().changeable().contains(image) ? List.of(gap(last, "")) : List.of();
          program.gaps().addShown(gaps);
          outcomes.add(
              new RefreshedJson(
                  image, "skipped", null, untrusted(last), program.gaps().accepted().mark(gaps)));
        } else {
          outcomes.add(refresh(library, last, source));
        }
      } catch (IOException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e;
        }
        String problem = Failure.of(e).message();
        program.note(image + ": " + problem);
        outcomes.add(new RefreshedJson(image, FAILED, null, problem, List.of()));
      }
    }
    return outcomes;
  }

  private RefreshedJson refresh(LibraryServices library, LastDownload last, Source trusted)
      throws IOException {
    String image = last.version().image();
    CheckInResult result =
        UrlCheckIn.refresh(
            program,
            library,
            last,
            trusted,
            keepDefault.get() ? HoldReason.Cause.KEEP_DEFAULT : null,
            force.get());
    if (result != null) {
      result.warnings().forEach(program::note);
    }
    if (!program.json()) {
      try (TextOutput text = report()) {
        if (result == null) {
          text.line(last.reference() + " is up to date");
        } else {
          CheckInReport.text(text, result);
        }
      }
    }
    if (result != null) {
      result.requireNotRefused();
    }
    return result == null
        ? new RefreshedJson(image, "unchanged", (long) last.version().version(), null, List.of())
        : new RefreshedJson(image, "updated", (long) result.version(), null, List.of());
  }

  /** An upstream image takes the secret parts of its URLs from its entry. */
  private static boolean needsCompleteUrl(LastDownload last) {
    return last.origin().upstream() == null && last.origin().source().isIncomplete();
  }

  /** The gap that an untrusted URL leaves, with a suffix for its advice. */
  public static Gap gap(LastDownload last, String advice) {
    String image = last.version().image();
    String reason = "the upstream was not checked: " + untrusted(last) + advice;
    return Gap.of(GapKind.UPSTREAM, image, null, "upstream", reason)
        .acceptedBy(AcceptedGaps.OPTION + "=" + image + ":upstream");
  }

  private static String untrusted(LastDownload last) {
    String image = last.version().image();
    return "the download URL of "
        + last.reference()
        + " is not trusted, because it was recorded by another user or on another host; "
        + (needsCompleteUrl(last)
            ? "run 'intarsia checkin URL " + image + "' with the complete URL"
            : "review it with 'intarsia show "
                + last.reference()
                + "', then run 'intarsia refresh "
                + image
                + " --trust'");
  }
}
