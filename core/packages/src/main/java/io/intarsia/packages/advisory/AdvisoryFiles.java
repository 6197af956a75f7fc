package io.intarsia.packages.advisory;

import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.packages.files.TextFile;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads downloaded advisories: OSV JSON files (plain, gzipped or zipped) and the export of Debian's
 * security tracker. Formats are detected from the first bytes.
 */
public final class AdvisoryFiles implements Closeable {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int ZIP = 'P' << 8 | 'K';
  private static final int GZIP = 0x1f8b;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String TRUNCATED = "the file is truncated; download it again";

  /** Files to ignore: hidden files and documentation. */
  private static final Pattern OTHER =
      Pattern.compile("(?i)(?:.*/)?(?:\\..+|readme|licen[cs]e|copying|[^/]*\\.(?:md|txt|csv))");

  private final Findings findings;
  private final List<LooseFile> looseFiles = new ArrayList<>();
  private final List<Archive> archives = new ArrayList<>();
  private long count;
  private final List<Unread> unread = new ArrayList<>();

  private record LooseFile(Path file, String name, NameIndex.Names names) {}

  /** It stays open, because a download may replace it. Has the names in each member. */
  private record Archive(ZipFile zip, String label, LocalDate day, List<NameIndex.Names> names) {}

  public AdvisoryFiles(Findings findings) {
    this.findings = findings;
  }

  /** The number of advisories read, and the unreadable files that may hold more. */
  public record Read(long documents, List<Unread> unread) {}

  /** The ecosystems that an archive covers, and its unreadable members. */
  public record ArchiveContent(Set<String> feeds, List<Unread> unread) {}

  /** A fully or partly unreadable file, named {@code ARCHIVE:NAME} inside an archive. */
  public record Unread(String name, String reason) {}

  public static Read read(Path from, Findings findings) throws IOException {
    try (AdvisoryFiles files = new AdvisoryFiles(findings)) {
      return files.add(from);
    }
  }

  /** Compares the registered packages with a file, or with all files below a directory. */
  public Read add(Path from) throws IOException {
    count = 0;
    unread.clear();
    FeedCensus loose = new FeedCensus(false);
    for (Path file : list(from)) {
      String name = from.relativize(file).toString();
      readFile(file, name, loose);
      looseFiles.add(new LooseFile(file, name, findings.index.endDocument()));
    }
    findings.cover(loose);
    return new Read(count, List.copyOf(unread));
  }

  /** The same for a file that must be a ZIP archive; {@code label} is for messages. */
  public ArchiveContent addArchive(Path file, String label) throws IOException {
    unread.clear();
    FeedCensus census = readArchive(file, label, LocalDate.now(ZoneOffset.UTC));
    return new ArchiveContent(census.feeds().keySet(), List.copyOf(unread));
  }

  /** Rereads only the documents that name a package that was registered since the last call. */
  public List<Unread> catchUp() {
    unread.clear();
    NameIndex index = findings.index;
    FeedCensus counted = new FeedCensus(false);
    for (LooseFile each : looseFiles) {
      if (index.isAnyPending(each.names)) {
        readFile(each.file, each.name, counted);
      }
    }
    for (Archive archive : archives) {
      Iterator<? extends ZipEntry> entries = archive.zip.entries().asIterator();
      for (NameIndex.Names names : archive.names) {
        ZipEntry entry = entries.next();
        if (index.isAnyPending(names)) {
          readMember(archive, entry, counted);
        }
      }
    }
    index.reset();
    return List.copyOf(unread);
  }

  @Override
  public void close() throws IOException {
    for (Archive each : archives) {
      each.zip.close();
    }
  }

  private List<Path> list(Path from) throws IOException {
    List<Path> all = new ArrayList<>();
    Files.walkFileTree(
        from,
        EnumSet.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return isForeign(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          private boolean isForeign(Path entry) {
            return !entry.equals(from) && HousekeepingFiles.matches(entry);
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if ((attributes.isRegularFile() || attributes.isSymbolicLink()) && !isForeign(file)) {
              all.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (file.equals(from)) {
              throw e;
            }
            if (!isForeign(file)) {
              unread(file.toString(), e);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    all.sort(null);
    return all;
  }

  private void unread(String name, Exception e) {
    String message =
        switch (e) {
          case EOFException _ -> TRUNCATED;
          case JacksonException json ->
              json.getCause() instanceof EOFException ? TRUNCATED : describe(json);
          case NoSuchFileException _ -> "no such file, or a broken symbolic link";
          case AccessDeniedException _ -> "permission denied";
          case FileSystemLoopException _ -> "symbolic links form a loop";
          default -> e.getMessage();
        };
    unread.add(
        new Unread(
            name,
            message == null || message.equals(name) ? e.getClass().getSimpleName() : message));
  }

  private static String describe(JacksonException e) {
    // Jackson appends where an unclosed value began, with remarks about its own settings.
    String message =
        String.valueOf(e.getOriginalMessage()).replaceFirst(" \\([^(]*\\[Source: .*", "");
    return place(e.getLocation()) + TextFile.value(message);
  }

  private static String place(@Nullable TokenStreamLocation at) {
    return at == null || at.getLineNr() < 1
        ? ""
        : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
  }

  private void readFile(Path file, String name, FeedCensus loose) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      in.mark(2);
      int magic = in.read() << 8 | in.read();
      in.reset();
      LocalDate day =
          LocalDate.ofInstant(Files.getLastModifiedTime(file).toInstant(), ZoneOffset.UTC);
      if (magic == ZIP) {
        readArchive(file, file.toString(), day);
      } else {
        document(
            magic == GZIP ? new GZIPInputStream(in, BUFFER_BYTES) : in,
            file.toString(),
            name,
            loose,
            day);
      }
    } catch (IOException e) {
      unread(file.toString(), e);
    }
  }

  private FeedCensus readArchive(Path file, String label, LocalDate day) throws IOException {
    FeedCensus census = new FeedCensus(true);
    Archive archive = new Archive(new ZipFile(file.toFile()), label, day, new ArrayList<>());
    archives.add(archive);
    for (Iterator<? extends ZipEntry> all = archive.zip.entries().asIterator(); all.hasNext(); ) {
      ZipEntry entry = all.next();
      if (!entry.isDirectory()) {
        readMember(archive, entry, census);
      }
      archive.names.add(findings.index.endDocument());
    }
    findings.cover(census);
    return census;
  }

  private void readMember(Archive archive, ZipEntry entry, FeedCensus census) {
    String path = archive.label + ":" + entry.getName();
    // ZipFile does not verify checksums, and damaged data can still be valid JSON.
    try (CheckedInputStream in =
        new CheckedInputStream(archive.zip.getInputStream(entry), new CRC32())) {
      if (document(in, path, entry.getName(), census, archive.day)
          && in.getChecksum().getValue() != entry.getCrc()) {
        unread.add(new Unread(path, "wrong checksum; download the archive again"));
      }
    } catch (IOException e) {
      unread(path, e);
    }
  }

  /**
   * Reads one advisory, an array or a sequence, in any encoding; {@code path} is for messages.
   * Returns whether it has read to the end.
   */
  private boolean document(
      InputStream in, String path, String name, FeedCensus census, LocalDate day) {
    long before = count;
    TokenStreamLocation unknown = null;
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), in)) {
      for (JsonToken next = json.nextToken(); next != null; next = json.nextToken()) {
        TokenStreamLocation start = json.currentTokenLocation();
        if (next == JsonToken.START_OBJECT && isAdvisory(json, census, day)) {
          count++;
        } else if (unknown == null
            && next != JsonToken.START_ARRAY
            && next != JsonToken.END_ARRAY) {
          unknown = start;
        }
      }
    } catch (JacksonException e) {
      if (count > before || !OTHER.matcher(name).matches()) {
        unread(path, e);
      }
      return false;
    }
    if ((unknown != null || count == before) && !OTHER.matcher(name).matches()) {
      unread.add(
          new Unread(
              path,
              place(unknown) + "unknown format; expected osv.dev or Debian security tracker data"));
    }
    return true;
  }

  /** Reads an object up to its end. */
  private boolean isAdvisory(JsonParser json, FeedCensus census, LocalDate day) {
    if (json.nextToken() != JsonToken.PROPERTY_NAME) {
      return false;
    }
    boolean isTracker =
        json.nextToken() == JsonToken.START_OBJECT
            && !json.currentName().equals("database_specific");
    return isTracker
        ? DebianTracker.read(json, findings, census, day)
        : OsvRecord.read(json, findings, census);
  }
}
