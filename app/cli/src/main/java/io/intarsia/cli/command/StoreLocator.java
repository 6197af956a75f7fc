package io.intarsia.cli.command;

import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.NodeCacheSize;
import io.intarsia.command.Intarsia;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.JvmProfile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.mirror.read.MirrorLocation;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Resolves a {@code --store} value that is a directory, a cluster file or a mirror. */
public final class StoreLocator implements Intarsia.Locator {
  private final List<MirrorLocation> mirrors = new ArrayList<>();
  private final List<ClusterLocation> clusters = new CopyOnWriteArrayList<>();
  private final @Nullable Intarsia caller;

  public StoreLocator() {
    this(null);
  }

  /**
   * @param caller the running command, if it opens mirrors with an environment other than its own
   */
  public StoreLocator(@Nullable Intarsia caller) {
    this.caller = caller;
  }

  @Override
  public StoreBackend find(MirrorAddress mirror, Intarsia program) throws IOException {
    mirrors.add(
        MirrorOpening.open(
            mirror, caller == null ? program : caller, program.streams().environment()));
    return mirrors.getLast();
  }

  @Override
  public void closeMirrors() {
    mirrors.forEach(MirrorLocation::close);
    mirrors.clear();
  }

  /** Waits for their background work, such as a compaction of the recovery log, and disconnects. */
  public void closeClusters() {
    clusters.forEach(ClusterLocation::close);
    clusters.clear();
  }

  /**
   * @param program its environment provides any credentials that are not in the cluster file
   */
  @Override
  public StoreBackend find(Path named, Intarsia program) throws IOException {
    MirrorAddress mirror = MirrorAddress.parse(named.toAbsolutePath().toString());
    if (mirror != null) {
      throw new LibraryException(mirror.refusal("this command"));
    }
    if (Files.isRegularFile(named)) {
      ClusterLocation cluster =
          new ClusterLocation(NodeCacheSize.follow(settings(named, program)), program::note);
      clusters.add(cluster);
      return cluster;
    }
    if (named.toString().endsWith(".toml") && !Files.exists(named)) {
      throw new LibraryException(
          "cluster file '" + named + "' does not exist; see docs/guides/cluster.md for an example");
    }
    return StoreBackend.of(named);
  }

  /**
   * Reads the cluster file.
   *
   * @throws LibraryException if the store is not a cluster
   */
  public static ClusterSettings cluster(Intarsia program) throws IOException {
    Path named = program.stores().storeDirectory();
    if (!program.stores().isCluster()) {
      throw new LibraryException(
          "this command requires a cluster, but '"
              + named
              + "' is not a cluster file; see docs/guides/cluster.md to set one up");
    }
    return settings(named, program);
  }

  private static ClusterSettings settings(Path named, Intarsia program) throws IOException {
    ClusterSettings settings =
        ClusterSettings.read(named, program.streams().environment(), program::note);
    CommandType command = CommandType.runningIfAny(program);
    return command != null
            && (command.profile == JvmProfile.VM_SERVER || command == CommandType.MOUNT)
        ? settings.forVms()
        : settings;
  }
}
