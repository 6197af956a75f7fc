package io.intarsia.maintain.rebase.packages;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.progress.Progress;
import io.intarsia.maintain.agent.LastLines;
import io.intarsia.maintain.cache.Downloads;
import io.intarsia.maintain.cache.PackageCache;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ScriptDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** A private host directory with the base's packages. The image sees it at /run/packages. */
public final class PackageDirectory implements AutoCloseable {
  private final UpgradeOptions options;
  private final Class<?> owner;
  private final ScriptDirectory scripts;

  /** Scripts come from the resources of the owner's package. */
  public PackageDirectory(OpenSystem mounted, UpgradeOptions options, Class<?> owner)
      throws IOException {
    this.options = options;
    this.owner = owner;
    this.scripts = new ScriptDirectory(mounted, OpenSystem.TIMEOUT);
  }

  public Path path() {
    return scripts.files();
  }

  /** As {@link PackageCache#once}, for a file in this directory. */
  public String once(String key, String name, IoFunction<Path, String> create) throws IOException {
    return scripts.cache().once(key, path().resolve(name), create);
  }

  public Downloads downloads() throws IOException {
    return scripts.downloads();
  }

  /** Writes text that has one character per byte. */
  public void write(String name, String text) throws IOException {
    Files.write(path().resolve(name), SystemFiles.bytes(text));
  }

  public void writeLines(String name, Collection<String> lines) throws IOException {
    write(name, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  /** Adds a script from the resources. */
  public void add(String script) throws IOException {
    scripts.add(owner, script);
  }

  /**
   * Runs a script from the resources inside the image, and returns its exit status. Its arguments
   * are {@code plan} or {@code upgrade}, {@code online} or {@code offline}, and the given ones. Its
   * standard error goes to {@link #errors}.
   */
  public int run(String script, List<String> arguments, Progress progress) throws IOException {
    return run(script, options.online() ? "online" : "offline", arguments, progress);
  }

  /** The same with another word for the network. */
  public int run(String script, String network, List<String> arguments, Progress progress)
      throws IOException {
    List<String> all = new ArrayList<>();
    all.add(options.dryRun() ? "plan" : "upgrade");
    all.add(network);
    all.addAll(arguments);
    progress.begin(options.dryRun() ? "planning the upgrade" : "upgrading packages", -1);
    int status = runSilently(script, all);
    progress.end();
    return status;
  }

  /** Runs a script with only the given arguments. Its standard error goes to {@link #errors}. */
  public int runSilently(String script, List<String> arguments) throws IOException {
    add(script);
    return scripts.runSilently(script, arguments);
  }

  /** Runs a script with only the given arguments. */
  public int run(String script, List<String> arguments) throws IOException {
    add(script);
    return scripts.run(script, arguments);
  }

  public LastLines errors() {
    return scripts.errors();
  }

  /** The standard output of the script. */
  public String output() {
    return scripts.output();
  }

  public static String sha256(Path file) throws IOException {
    MessageDigest digest = MessageDigests.sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  @Override
  public void close() throws IOException {
    scripts.close();
  }
}
