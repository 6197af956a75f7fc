package io.intarsia.maintain.cache;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.cache.PackageCache.Shelf;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The lists and packages in one image's {@code /run/cache}. They come from the {@link PackageCache}
 * if another image with the same {@link SourceSettings} has fetched them. Only a trusted image adds
 * to the cache, or makes others wait.
 */
public final class Downloads {
  /** A script creates this file when all lists are there, and fetches none while it exists. */
  private static final String FETCHED = "fetched";

  private static final Pattern LIST =
      Pattern.compile("fetched|lists/(?!lock$)[^/]+|dnf/(?!.*(@System|\\.pid$|/packages/)).+");

  /** One of the groups is the package's name. */
  private static final Pattern PACKAGE =
      Pattern.compile(
          "archives/([^/_]+)_[^/]+\\.deb|dnf/[^/]+/packages/([^/]+)(?:-[^/-]+){2}\\.rpm");

  private static final Pattern HASHES = Pattern.compile("(?m)^SHA(256|512):");
  private static final int MAX_DEPTH = 4;
  private static final int MAX_STATUS_BYTES = 64 << 20;

  private final PackageCache cache;
  private final Backend backend;
  private final ImageFiles system;
  private final Path scripts;
  private final boolean isTrusted;
  private final @Nullable String sources;
  private final @Nullable Shelf shelf;
  private boolean hasSharedLists;

  /**
   * @param system the image's files
   * @param scripts a scratch directory of the back end, whose {@code cache} is {@code /run/cache}
   */
  public Downloads(
      PackageCache cache, Backend backend, ImageFiles system, Path scripts, boolean isTrusted)
      throws IOException {
    this.cache = cache;
    this.backend = backend;
    this.system = system;
    this.scripts = scripts;
    this.isTrusted = isTrusted;
    this.sources = cache.isEnabled() ? SourceSettings.digest(system) : null;
    this.shelf = sources == null ? null : cache.shelf(sources);
  }

  /** The digest of the image's source settings; null if it shares nothing. */
  public @Nullable String sources() {
    return sources;
  }

  /**
   * Provides the lists that another image has fetched, and returns whether there are any.
   *
   * @param offered the records of other Debian packages that may be installed
   */
  public boolean takeLists(String offered) throws IOException {
    if (shelf != null && FETCHED.equals(shelf.result) && !hasSharedLists) {
      shorten(shelf, offered);
      provide(shelf, LIST.asMatchPredicate());
      hasSharedLists = true;
    }
    return hasSharedLists;
  }

  /**
   * A list without a hash in a Release file stays whole, because it stands for its repository's
   * state.
   */
  private void shorten(Shelf from, String offered) throws IOException {
    AptLists lists = from.aptLists;
    String status = lists == null ? null : system.read("/var/lib/dpkg/status", MAX_STATUS_BYTES);
    if (lists == null || status == null) {
      return;
    }
    Path directory = scripts.resolve("cache");
    createDirectories(directory.resolve("lists"));
    Map<String, Path> targets = new HashMap<>();
    for (String path : from.files.keySet()) {
      if (path.endsWith("_Packages") && hasHash(from, path)) {
        targets.put(path, directory.resolve(path));
      }
    }
    lists.write(status + "\n" + offered, targets);
    Files.createFile(directory.resolve("shortened"));
  }

  private static boolean hasHash(Shelf shelf, String list) throws IOException {
    for (Map.Entry<String, Path> file : shelf.files.entrySet()) {
      if (file.getKey().endsWith("Release")
          && list.startsWith(file.getKey().replaceFirst("(In)?Release$", ""))
          && HASHES.matcher(RawText.of(Files.readAllBytes(file.getValue()))).find()) {
        return true;
      }
    }
    return false;
  }

  /** Runs a script after {@link #takeLists}. If it is the first to fetch them, the others wait. */
  public <T> T withLists(String offered, IoSupplier<T> script) throws IOException {
    if (shelf != null && isTrusted) {
      shelf.lock();
      try {
        if (shelf.result == null) {
          shelf.result = ""; // after a failure, each image tries for itself
          T result = script.get();
          hasSharedLists = collect(shelf, LIST) && shelf.files.containsKey(FETCHED);
          shelf.aptLists = hasSharedLists ? AptLists.read(shelf.files) : null;
          shelf.result = hasSharedLists ? FETCHED : "";
          shorten(shelf, offered);
          return result;
        }
      } finally {
        shelf.lock.unlock();
      }
    }
    takeLists(offered);
    return script.get();
  }

  /** Provides the packages with these names. Runs the script if that spares others a download. */
  public void withPackages(Set<String> names, IoAction download) throws IOException {
    if (shelf != null && hasSharedLists && isTrusted && !packageNames(shelf).containsAll(names)) {
      shelf.lock();
      try {
        if (!packageNames(shelf).containsAll(names)) {
          takePackages(names::contains);
          download.run();
          collect(shelf, PACKAGE);
        }
      } finally {
        shelf.lock.unlock();
      }
    }
    takePackages(names::contains);
  }

  /** Provides the packages that others have downloaded, if their names are wanted. */
  public void takePackages(Predicate<String> isWanted) throws IOException {
    if (shelf != null && hasSharedLists) {
      provide(shelf, path -> packageName(path).filter(isWanted).isPresent());
    }
  }

  /** Keeps the packages that the image has downloaded. */
  public void givePackages() throws IOException {
    if (shelf != null && hasSharedLists && isTrusted) {
      collect(shelf, PACKAGE);
    }
  }

  private static Set<String> packageNames(Shelf shelf) {
    return shelf.files.keySet().stream()
        .flatMap(path -> packageName(path).stream())
        .collect(Collectors.toSet());
  }

  private static Optional<String> packageName(String path) {
    Matcher name = PACKAGE.matcher(path);
    return name.matches()
        ? Optional.of(name.group(path.startsWith("archives/") ? 1 : 2))
        : Optional.empty();
  }

  private void provide(Shelf from, Predicate<String> isWanted) throws IOException {
    for (Map.Entry<String, Path> file : from.files.entrySet()) {
      Path link = scripts.resolve("cache").resolve(file.getKey());
      if (isWanted.test(file.getKey()) && !Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
        createDirectories(link.getParent());
        Files.createLink(link, file.getValue());
      }
    }
  }

  /** apt downloads as an unprivileged user, so the host's umask must not apply. */
  private static void createDirectories(@Nullable Path directory) throws IOException {
    if (directory != null && !Files.isDirectory(directory)) {
      createDirectories(directory.getParent());
      Files.setPosixFilePermissions(
          Files.createDirectory(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  /** Copies the files that are new to the shelf. Adds none if there is no room for all. */
  private boolean collect(Shelf to, Pattern wanted) throws IOException {
    ImageFiles agent = backend.agent().ownFiles();
    String root = backend.share(scripts) + "/cache/";
    Map<String, Path> copies = new HashMap<>();
    for (String path : list(agent, root, "", MAX_DEPTH)) {
      if (wanted.matcher(path).matches() && !to.files.containsKey(path)) {
        try (ImageFile file = agent.open(root + path)) {
          FileStatus status = file.status();
          Path copy = cache.allocate(status.size());
          if (copy == null) {
            return false;
          }
          try (OutputStream out = Files.newOutputStream(copy)) {
            file.transferTo(out);
          }
          Files.setAttribute(copy, "unix:mode", 0644);
          // The package managers judge the age of a list by its time.
          FileStatus.Time time = status.modified();
          Files.setLastModifiedTime(
              copy, FileTime.from(Instant.ofEpochSecond(time.seconds(), time.nanos())));
          copies.put(path, copy);
        }
      }
    }
    to.files.putAll(copies);
    return true;
  }

  private static List<String> list(ImageFiles agent, String root, String prefix, int depth)
      throws IOException {
    List<String> paths = new ArrayList<>();
    for (ImageFiles.Entry entry : agent.list(root + prefix)) {
      if (entry.type() == FileStatus.FILE) {
        paths.add(prefix + entry.name());
      } else if (entry.type() == FileStatus.DIRECTORY && depth > 1) {
        paths.addAll(list(agent, root, prefix + entry.name() + "/", depth - 1));
      }
    }
    return paths;
  }
}
