package io.intarsia.packages.advisory;

import io.intarsia.bytes.file.HousekeepingFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads downloaded advisories: OSV JSON files (plain, gzipped or zipped) and the export of Debian's
 * security tracker. Formats are detected from the first bytes.
 */
public final class AdvisoryFiles {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int ZIP = 'P' << 8 | 'K';
  private static final int GZIP = 0x1f8b;
  private static final int BUFFER_BYTES = 64 << 10;

  /** Files to ignore: hidden files and documentation. */
  private static final Pattern OTHER =
      Pattern.compile("(?i)(?:.*/)?(?:\\..+|readme|licen[cs]e|copying|[^/]*\\.(?:md|txt|csv))");

  private final Findings findings;
  private long count;
  private final List<Unread> unread = new ArrayList<>();

  private AdvisoryFiles(Findings findings) {
    this.findings = findings;
  }

  /** The number of advisories read, and the unreadable files that may hold more. */
  public record Read(long documents, List<Unread> unread) {}

  /** A fully or partly unreadable file, named {@code ARCHIVE:NAME} inside an archive. */
  public record Unread(String name, String reason) {}

  public static Read read(Path from, Findings findings) throws IOException {
    AdvisoryFiles files = new AdvisoryFiles(findings);
    for (Path file : files.list(from)) {
      files.read(file, from.relativize(file).toString());
    }
    return new Read(files.count, List.copyOf(files.unread));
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
        e instanceof JacksonException json ? json.getOriginalMessage() : e.getMessage();
    unread.add(
        new Unread(
            name,
            message == null || message.equals(name) ? e.getClass().getSimpleName() : message));
  }

  private void read(Path file, String name) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      in.mark(2);
      int magic = in.read() << 8 | in.read();
      in.reset();
      if (magic == ZIP) {
        readArchive(file);
      } else {
        document(magic == GZIP ? new GZIPInputStream(in, BUFFER_BYTES) : in, file.toString(), name);
      }
    } catch (IOException e) {
      unread(file.toString(), e);
    }
  }

  private void readArchive(Path file) throws IOException {
    try (ZipFile archive = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(archive.entries())) {
        if (!entry.isDirectory()) {
          try (InputStream in = archive.getInputStream(entry)) {
            document(in, file + ":" + entry.getName(), entry.getName());
          }
        }
      }
    }
  }

  /** Reads one advisory, an array or a sequence, in any encoding; {@code path} is for messages. */
  private void document(InputStream in, String path, String name) {
    long before = count;
    boolean isRecognized = true;
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), in)) {
      for (JsonToken next = json.nextToken(); next != null; next = json.nextToken()) {
        if (next == JsonToken.START_OBJECT && isAdvisory(json)) {
          count++;
        } else if (next != JsonToken.START_ARRAY && next != JsonToken.END_ARRAY) {
          isRecognized = false;
        }
      }
    } catch (JacksonException e) {
      if (count > before || !OTHER.matcher(name).matches()) {
        unread(path, e);
      }
      return;
    }
    if ((!isRecognized || count == before) && !OTHER.matcher(name).matches()) {
      unread.add(
          new Unread(path, "unknown format; expected osv.dev or Debian security tracker data"));
    }
  }

  /** Reads an object up to its end. */
  private boolean isAdvisory(JsonParser json) {
    return json.nextToken() == JsonToken.PROPERTY_NAME
        && (json.nextToken() == JsonToken.START_OBJECT
            ? DebianTracker.read(json, findings)
            : OsvRecord.read(json, findings));
  }
}
