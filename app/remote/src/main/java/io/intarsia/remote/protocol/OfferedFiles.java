package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.checkin.GivenImage;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Local files that the peer reads by number, in any order. The peer never specifies a path: it is
 * given the first file, and gets others only as {@link BackingFiles} of a file it already has.
 */
public final class OfferedFiles implements AutoCloseable {
  static final String READ = "read";
  static final String EXTENTS = "extents";
  static final String OPEN = "open";
  static final String STREAM = "stream";
  static final String CHECK = "check";
  static final String CLOSE = "close";
  static final String FILE = "file";
  static final String DONE = "done";

  private static final int MAX_FILES = 1000;

  private final Wire wire;
  private final Map<Integer, BackingFiles.Backing> files = new HashMap<>();
  private final GivenImage.@Nullable Check unchanged;
  private final @Nullable InputStream stream;
  private int opened;

  /**
   * A file that the peer may read.
   *
   * @param id its number
   */
  record Descriptor(int id, long size, String description) {}

  private OfferedFiles(
      Wire wire, @Nullable InputStream stream, GivenImage.@Nullable Check unchanged) {
    this.wire = wire;
    this.stream = stream;
    this.unchanged = unchanged;
  }

  public static OfferedFiles offer(Wire wire, GivenImage image) throws IOException {
    OfferedFiles offered = new OfferedFiles(wire, image.stream(), image.unchanged());
    ByteSource file = image.file();
    wire.send(
        FILE, file == null ? null : offered.add(new BackingFiles.Backing(file, image.backing())));
    return offered;
  }

  public static OfferedFiles offer(Wire wire, ByteSource disk) throws IOException {
    OfferedFiles offered = new OfferedFiles(wire, null, null);
    wire.send(FILE, offered.add(new BackingFiles.Backing(disk, BackingFiles.none(""))));
    wire.flush();
    return offered;
  }

  private Descriptor add(BackingFiles.Backing file) throws IOException {
    if (files.size() == MAX_FILES) {
      throw new MalformedMessageException(
          "cannot send a disk image of over " + MAX_FILES + " files");
    }
    int id = opened++;
    files.put(id, file);
    return new Descriptor(id, file.source().size(), file.source().description());
  }

  /**
   * Answers a message if it is a request for these files. File errors are sent as the reply.
   *
   * @return whether the message was such a request
   * @throws IOException if the reply cannot be sent
   */
  public boolean answer(String kind) throws IOException {
    switch (kind) {
      case READ, EXTENTS, OPEN, STREAM, CHECK -> answerOrFail(kind);
      case CLOSE -> {
        BackingFiles.Backing file = files.remove((Integer) wire.value(int.class));
        if (file != null) {
          file.source().close();
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Reads the request first, so that a broken connection is not reported as a file's error. */
  private void answerOrFail(String kind) throws IOException {
    IoAction reply = readRequest(kind);
    try {
      reply.run();
    } catch (MalformedMessageException e) {
      throw e;
    } catch (IOException e) {
      wire.send(Failure.MESSAGE, Failure.of(e));
    }
    wire.flush();
  }

  /** Returns the action that sends the reply. */
  private IoAction readRequest(String kind) throws IOException {
    return switch (kind) {
      case READ -> {
        @Nullable Object[] range = wire.values(int.class, long.class, int.class);
        yield () -> sendData(file(range[0]).source().read(number(range[1]), length(range[2])));
      }
      case EXTENTS -> {
        @Nullable Object[] from = wire.values(int.class, long.class);
        yield () -> wire.send(EXTENTS, Extents.of(file(from[0]).source(), number(from[1])));
      }
      case OPEN -> {
        @Nullable Object[] name = wire.values(int.class, String.class);
        yield () -> wire.send(FILE, add(file(name[0]).files().open(String.valueOf(name[1]))));
      }
      case STREAM -> {
        int length = length(wire.value(int.class));
        yield () -> sendData(Objects.requireNonNull(stream).readNBytes(length));
      }
      default -> this::confirmUnchanged;
    };
  }

  private void sendData(byte[] data) throws IOException {
    wire.sendData(data, 0, data.length);
  }

  private void confirmUnchanged() throws IOException {
    if (unchanged != null) {
      unchanged.run();
    }
    wire.send(DONE, null);
  }

  private BackingFiles.Backing file(@Nullable Object id) throws MalformedMessageException {
    BackingFiles.Backing file = files.get((Integer) id);
    if (file == null) {
      throw new MalformedMessageException("protocol error: invalid file number " + id);
    }
    return file;
  }

  private static long number(@Nullable Object value) {
    return (Long) Objects.requireNonNull(value);
  }

  private static int length(@Nullable Object value) throws MalformedMessageException {
    int length = (Integer) Objects.requireNonNull(value);
    if (length < 1 || length > Wire.MAX_DATA) {
      throw new MalformedMessageException("protocol error: invalid read length " + length);
    }
    return length;
  }

  @Override
  public void close() throws IOException {
    for (BackingFiles.Backing file : files.values()) {
      file.source().close();
    }
    files.clear();
  }
}
