package io.intarsia.library.cache;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.boot.BootChunks;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.FrameId;
import io.intarsia.store.HostCache;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreParts;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.pack.PackLayout;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Fills this host's download cache with blocks of a cluster's packs. */
public final class FillHost {
  /** The number of concurrent requests to the bucket. */
  private static final int THREADS = 6;

  /** The unit of choice. Neighbors share a request. */
  private static final int BLOCK_BYTES = 256 << 10;

  private static final int REQUEST_BYTES = 2 << 20;

  private final Workspace workspace;
  private final long requestedBytes;
  private final Progress progress;
  private final long startNanos = System.nanoTime();
  private final Set<Block> held = new HashSet<>();
  private final RecentlyUsed<FrameId, Boolean> checked = new RecentlyUsed<>(100_000);
  private volatile boolean hasDamage;

  public FillHost(Workspace workspace, long sizeBytes, Progress progress) {
    this.workspace = workspace;
    this.requestedBytes = sizeBytes;
    this.progress = progress;
  }

  private record Block(PackId pack, long position, int length) {
    boolean follows(Block other) {
      return pack.equals(other.pack) && position == other.position + other.length;
    }
  }

  /** A delta-compressed frame also needs the frames of its delta bases. */
  private static final class Blocks implements Popularity.Units<Block> {
    private final DefaultVersions versions;
    private final StoreParts parts;
    private final RecentlyUsed<FrameId, List<Block>> needed =
        new RecentlyUsed<>(100_000, List::size);
    private final RecentlyUsed<PackId, Long> sizes = new RecentlyUsed<>(100_000);

    Blocks(DefaultVersions versions, StoreParts parts) {
      this.versions = versions;
      this.parts = parts;
    }

    @Override
    public List<Block> of(Fingerprint chunk) throws IOException {
      FrameId frame = versions.locate(chunk).frame();
      return needed.get(frame, () -> withBases(frame));
    }

    private List<Block> withBases(FrameId frame) throws IOException {
      Set<Block> blocks = new LinkedHashSet<>();
      for (Fingerprint base : parts.packs().bases(frame)) {
        add(versions.locate(base).frame(), blocks);
      }
      add(frame, blocks);
      return List.copyOf(blocks);
    }

    private void add(FrameId frame, Set<Block> blocks) throws IOException {
      PackId pack = frame.pack();
      long size = sizes.get(pack, () -> Blobs.sizeIfPresent(parts.blobs(), PackLayout.key(pack)));
      long end = frame.offset() + frame.storedLength();
      for (long at = frame.offset() / BLOCK_BYTES * BLOCK_BYTES; at < end; at += BLOCK_BYTES) {
        blocks.add(new Block(pack, at, Math.clamp(size - at, 1, BLOCK_BYTES)));
      }
    }

    @Override
    public long key(Block block) {
      long pack = block.pack.session() + ((long) block.pack.number() << 32);
      return new SplittableRandom(pack + block.position).nextLong();
    }

    /** Includes the checksums of the cache and of encryption. */
    @Override
    public int bytes(Block block) {
      return block.length + block.length / 256;
    }
  }

  public CacheResult run() throws IOException {
    workspace.permissions().requireAdministrator(); // frames mix the chunks of all images
    HostCache cache = workspace.location().cache();
    if (cache == null) {
      throw FillDirectory.needsDirectory();
    }
    long sizeBytes = Math.min(requestedBytes, cache.mostFilledBytes());
    List<String> warnings = new ArrayList<>();
    try (Closeable _ = FillLock.take(workspace.directory())) {
      DefaultVersions versions = new DefaultVersions(workspace, progress);
      Blocks blocks = new Blocks(versions, workspace.store().parts());
      List<Block> chosen = choose(versions, blocks, sizeBytes);
      HostCache.Filling filling = cache.fill();
      fetch(chosen, filling.blobs());
      filling.finish();
      var shares =
          versions.shares(chunk ->
              held.containsAll(blocks.of(chunk)) && isIntact(versions.locate(chunk).frame()));
      if (held.size() < chosen.size() || hasDamage) {
        warnings.add("damaged data was skipped; run 'intarsia verify' for details");
      }
      return new CacheResult(
          sizeBytes,
          filling.filledBytes(),
          filling.fetchedBytes(),
          (System.nanoTime() - startNanos) / 1e9,
          shares,
          warnings);
    }
  }

  /** The most widely shared, in pack order; ties go to blocks that are read during boot. */
  private List<Block> choose(DefaultVersions versions, Blocks blocks, long sizeBytes)
      throws IOException {
    Popularity<Block> popularity = new Popularity<>(versions, blocks);
    try {
      for (Fingerprint chunk : BootChunks.of(workspace, versions.versions())) {
        popularity.prefer(chunk);
      }
    } catch (DamagedException | MissingChunkException e) {
      // rank by popularity alone
    }
    List<Block> chosen = new ArrayList<>();
    popularity.choose(sizeBytes, (block, _, _) -> chosen.add(block));
    chosen.sort(Comparator.comparing(Block::pack).thenComparingLong(Block::position));
    return chosen;
  }

  private void fetch(List<Block> chosen, BlobStore filled) throws IOException {
    BlobStore blobs = workspace.store().parts().keys().blobs(filled);
    progress.begin("filling the cache", chosen.stream().mapToLong(Block::length).sum());

    try (OrderedWork<List<Block>> work =
        new OrderedWork<>("fill", THREADS, THREADS, held::addAll)) {
      for (int first = 0, end = 1; first < chosen.size(); end++) {
        if (end == chosen.size()
            || !chosen.get(end).follows(chosen.get(end - 1))
            || chosen.get(end).position % REQUEST_BYTES == 0) {
          List<Block> run = chosen.subList(first, end);
          work.submit(() -> read(blobs, run));
          first = end;
        }
      }
      work.drain();
    }
    progress.end();
  }

  /** Reads consecutive blocks; returns none if they are damaged. */
  private List<Block> read(BlobStore blobs, List<Block> run) throws IOException {
    byte[] bytes = new byte[run.stream().mapToInt(Block::length).sum()];
    try (Blob pack = blobs.open(PackLayout.key(run.getFirst().pack))) {
      pack.read(run.getFirst().position, bytes, 0, bytes.length);
      progress.advance(bytes.length);
      return run;
    } catch (DamagedException | NoSuchFileException | EOFException e) {
      return List.of();
    }
  }

  private boolean isIntact(FrameId frame) throws IOException {
    try {
      return checked.get(
          frame, () -> workspace.store().parts().packs().readStored(frame).length > 0);
    } catch (DamagedException e) {
      hasDamage = true;
      return false;
    }
  }
}
