package io.intarsia.benchmarks;

import io.intarsia.bytes.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory for the time of a benchmark, and images that the reference tools make in it. */
final class Temporary {
  private Path path = Path.of("");

  Path create() throws IOException {
    path = Files.createTempDirectory("intarsia-jmh");
    return path;
  }

  /** Runs a shell script in the directory. */
  void script(String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-euc", script).directory(path.toFile());
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    try {
      if (builder.inheritIO().start().waitFor() != 0) {
        throw new IOException("failed: " + script);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  void delete() throws IOException {
    if (path.isAbsolute()) { // before create(), the path is the working directory
      FileTrees.delete(path);
    }
  }
}
