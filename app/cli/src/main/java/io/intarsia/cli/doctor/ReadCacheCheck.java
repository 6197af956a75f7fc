package io.intarsia.cli.doctor;

import io.intarsia.cluster.ClusterSettings;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.CacheLimit;
import io.intarsia.store.cache.CacheProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ParameterException;

/** Checks the store's read cache. Its problems are warnings, because they only make VMs slower. */
record ReadCacheCheck(Intarsia program) {
  Finding run() {
    Path store;
    try {
      store = program.stores().storeDirectory();
      if (program.stores().isCluster()) {
        store = ClusterSettings.read(store, program.streams().environment(), _ -> {}).directory();
      }
    } catch (IOException | ParameterException e) {
      return noStore(); // it is remote, or the store check gives the cause
    }
    return Files.isDirectory(store) ? examine(new CacheDirectory(store)) : noStore();
  }

  private static Finding noStore() {
    return Finding.skipped("no local store");
  }

  private static Finding examine(CacheDirectory cache) {
    if (cache.setting() == CacheLimit.OFF) {
      return Finding.skipped("read-cache.size is off");
    }
    CacheProblem problem = cache.health().examine();
    return problem == null
        ? Finding.ok(
            "the read cache holds "
                + Sizes.text(cache.countBytes())
                + " of at most "
                + Sizes.text(cache.limitBytes()))
        : Finding.warning(problem.cause(), problem.advice());
  }
}
