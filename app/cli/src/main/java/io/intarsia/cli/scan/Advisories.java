package io.intarsia.cli.scan;

import io.intarsia.bytes.IoAction;
import io.intarsia.command.AdvisoryMirror;
import io.intarsia.command.Intarsia;
import io.intarsia.library.error.LibraryException;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.advisory.AdvisoryFiles;
import io.intarsia.packages.advisory.Findings;
import io.intarsia.remote.download.DownloadCache;
import io.intarsia.remote.download.WebAddress;
import io.intarsia.remote.download.WebClient;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipException;

/** The advisories of one command: the user's files, or else the feeds that its images need. */
public final class Advisories implements Closeable {
  final Findings matcher = new Findings();

  private final Intarsia program;
  private final List<Path> given;
  private final AdvisoryFiles files = new AdvisoryFiles(matcher);
  private final Set<AdvisoryFiles.Unread> unread = new LinkedHashSet<>();
  private final Set<String> attempted = new HashSet<>();
  private final Map<String, IOException> failures = new HashMap<>();

  /**
   * @param given files or directories; if there are any, nothing is downloaded
   */
  public Advisories(Intarsia program, List<Path> given) {
    this.program = program;
    this.given = List.copyOf(given);
  }

  /**
   * Compares all registered packages with the advisories, including the feeds that these versions
   * need. Returns the files that were unreadable so far.
   */
  List<AdvisoryFiles.Unread> read(List<InstalledSoftware> versions) throws IOException {
    unread.addAll(files.catchUp());
    for (Path each : given) {
      once(each.toString(), () -> readGiven(each));
    }
    if (given.isEmpty()) {
      for (InstalledSoftware each : versions) {
        fetch(matcher.distributionFeeds(each));
        fetch(matcher.languageFeeds(each));
      }
    }
    return List.copyOf(unread);
  }

  /** Repeats a failure without another attempt, which could take minutes for each image. */
  private void once(String source, IoAction load) throws IOException {
    if (attempted.add(source)) {
      try {
        load.run();
      } catch (IOException e) {
        failures.put(source, e);
      }
    }
    IOException failure = failures.get(source);
    if (failure != null) {
      throw failure;
    }
  }

  /** Whether an error means that advisories could not be loaded. */
  boolean isOutage(IOException error) {
    return failures.containsValue(error);
  }

  private void readGiven(Path path) throws IOException {
    AdvisoryFiles.Read read = files.add(path);
    if (read.documents() == 0) {
      read.unread().forEach(file -> program.note(file.name() + ": " + file.reason()));
      throw new LibraryException(
          path
              + " contains no advisories; expected files from osv.dev, such as all.zip, or JSON from"
              + " the Debian security tracker");
    }
    unread.addAll(read.unread());
  }

  private void fetch(Set<String> feeds) throws IOException {
    for (String feed : feeds) {
      once(feed, () -> download(feed));
    }
  }

  private void download(String feed) throws IOException {
    Map<String, String> environment = program.streams().environment();
    WebAddress directory = AdvisoryMirror.of(environment).child(feed);
    WebAddress address = DownloadCache.archiveOf(directory);
    DownloadCache cache =
        new DownloadCache(
            new WebClient(environment, program::note),
            program.userDirectory("XDG_CACHE_HOME", ".cache").resolve("advisories"),
            Path.of(environment.getOrDefault("TMPDIR", "/tmp")),
            program.progress());
    try {
      cache.read(directory, file -> readDownloaded(feed, address, file));
    } catch (LibraryException e) {
      throw new LibraryException(e.getMessage() + "; to scan offline, use --advisories DIR", e);
    }
  }

  private boolean readDownloaded(String feed, WebAddress address, Path file) throws IOException {
    AdvisoryFiles.ArchiveContent read;
    try {
      read = files.addArchive(file, address.toString());
    } catch (ZipException | EOFException e) {
      throw new LibraryException(address + " is truncated, or not a ZIP archive", e);
    }
    if (!read.feeds().contains(feed)) {
      throw new LibraryException(address + " contains no advisories for " + feed);
    }
    unread.addAll(read.unread());
    return read.unread().isEmpty();
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
