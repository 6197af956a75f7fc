package io.intarsia.library.view;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes and caches the SHA-256 of contents that were stored without it. */
public final class ContentDigests {
  /** The most that is hashed for a request that is expected to be quick. */
  public static final long QUICK_BYTES = 1L << 30;

  private static final String KIND = "sha256-1";

  private final Workspace workspace;

  /** A read-only store does not cache them. */
  private final Map<ContentId, String> computed = new HashMap<>();

  public ContentDigests(Workspace workspace) {
    this.workspace = workspace;
  }

  /** The hexadecimal SHA-256 if it was computed before. */
  public @Nullable String cached(ContentId content) throws IOException {
    byte[] sha256 = workspace.facts().find(content.requireFingerprint(), KIND);
    return sha256 == null ? computed.get(content) : HexFormat.of().formatHex(sha256);
  }

  /** Reads the whole content, and caches and returns its hexadecimal SHA-256. */
  public String compute(ContentId content) throws IOException {
    return put(content, sha256(workspace.store().reader(), content));
  }

  /** Whether a content object is readable in the store, and has no stored or cached SHA-256. */
  public boolean isMissing(ContentId content) throws IOException {
    try {
      return workspace.store().reader().locate(content.requireFingerprint()) != null
          && new FileLister(workspace.objects(), this).sha256(content) == null;
    } catch (StoreException e) {
      return false; // verify reports the damage
    }
  }

  /** Caches the SHA-256 of a content, and returns it in hexadecimal. */
  public String put(ContentId content, byte[] sha256) throws IOException {
    DerivedFacts facts = workspace.facts();
    facts.put(content.requireFingerprint(), KIND, sha256);
    facts.save();
    String hex = HexFormat.of().formatHex(sha256);
    computed.put(content, hex);
    return hex;
  }

  /** Reads the whole content and returns its SHA-256. */
  public static byte[] sha256(ChunkReader reader, ContentId content) throws IOException {
    MessageDigest digest = MessageDigests.sha256();
    ContentBytes.copy(
        reader, content, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return digest.digest();
  }
}
