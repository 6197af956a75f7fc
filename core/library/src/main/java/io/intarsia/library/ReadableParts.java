package io.intarsia.library;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.transfer.Reach;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads chunks and objects for a client, provided that they are in versions that it may read. */
final class ReadableParts {
  private static final int MAX_VERSIONS = 16;

  private final Workspace workspace;
  private final List<String> versions;

  /** The contents of the first versions, as far as they were needed. */
  private final List<Reach> contents = new ArrayList<>();

  ReadableParts(Workspace workspace, List<String> versions) throws LibraryException {
    if (versions.size() > MAX_VERSIONS) {
      throw new LibraryException("cannot read more than " + MAX_VERSIONS + " versions at once");
    }
    this.workspace = workspace;
    this.versions = versions;
  }

  byte[] read(String name, boolean isObject) throws IOException {
    Fingerprint part = parse(name);
    for (int i = 0; i < versions.size(); i++) {
      if (i == contents.size()) {
        Fingerprint id = parse(versions.get(i));
        VersionFinder.requireReadable(workspace, id);
        contents.add(Reach.ofVersion(workspace, id));
      }
      if (contents.get(i).has(part)) {
        ChunkReader reader = workspace.store().reader();
        return isObject ? reader.readObject(part).encode() : reader.readChunk(part);
      }
    }
    throw new LibraryException("protocol error: the client requested data outside its versions");
  }

  /** In the format of {@link EditService#sendParts}. */
  byte[] batch(List<String> names, boolean areObjects, int maxBytes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (int i = 0; i < names.size() && bytes.size() < maxBytes; i++) {
      try {
        byte[] part = read(names.get(i), areObjects);
        out.writeInt(part.length);
        out.write(part);
      } catch (DamagedException | MissingChunkException e) {
        if (i == 0) {
          throw e;
        }
        out.writeInt(-1); // the client may never need it
      }
    }
    return bytes.toByteArray();
  }

  private static Fingerprint parse(String hex) throws LibraryException {
    try {
      return Fingerprint.parse(hex);
    } catch (IllegalArgumentException e) {
      throw new LibraryException("protocol error: invalid fingerprint", e);
    }
  }
}
