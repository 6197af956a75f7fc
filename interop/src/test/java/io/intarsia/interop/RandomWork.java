package io.intarsia.interop;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A random workload for a mounted file system, run as shell scripts. It tracks the existing files
 * and directories, so that most steps have something to change. Names hold one character per byte.
 */
public final class RandomWork {
  private static final int POOL_BYTES = 1 << 20;
  private static final int LARGE = 400_000;
  private static final long LAST_SECOND = (1L << 34) - 1;

  private final Random random;
  private final Path pool;
  private final boolean wholeFiles;
  private final List<String> directories = new ArrayList<>(List.of("."));
  private final List<String> files = new ArrayList<>();
  private final StringBuilder script = new StringBuilder();
  private int count;

  /**
   * @param scratch directory for scripts and for what files are filled with
   * @param wholeFiles files are written once and not changed: Linux has crashed while it changed
   *     the lengths of inline data
   */
  public RandomWork(Random random, Path scratch, boolean wholeFiles) throws IOException {
    this.random = random;
    this.wholeFiles = wholeFiles;
    byte[] bytes = new byte[POOL_BYTES];
    random.nextBytes(bytes);
    for (int i = 0; i < POOL_BYTES / 2; i++) {
      bytes[i] = (byte) ('a' + i / 1000 % 26);
    }
    this.pool = Files.write(scratch.resolve("pool"), bytes);
  }

  /** Runs random steps in the file system at this mount point. */
  public void runSteps(Path point, int steps) throws IOException {
    script.setLength(0);
    // Without these tools, the optional steps would always fail silently.
    script.append("command -v setfattr >/dev/null\ncommand -v fallocate >/dev/null\n");
    for (int i = 0; i < steps; i++) {
      step();
    }
    Path file = pool.resolveSibling("script");
    Files.write(file, script.toString().getBytes(StandardCharsets.ISO_8859_1));
    Tool.script(point, ". " + file);
  }

  private void step() {
    switch (random.nextInt(wholeFiles ? 14 : 24)) {
      case 0, 1, 2, 3 -> write(newFile(), 0);
      case 4 -> run("cp --reflink=auto " + quoted(anyFile()), newFile());
      case 5 -> directories.add(run("mkdir", newPath()));
      case 6 -> run("ln " + quoted(anyFile()), newFile());
      case 7 -> run("ln -s -- " + quoted(bytes(1 + randomBelow(70, 900))), newPath());
      case 8 -> createSpecialFile();
      case 9 -> setAttribute();
      case 10, 11 -> changeInode();
      case 12 -> move();
      case 13 -> removeOrCreateMany();
      case 14, 15, 16, 17 -> write(anyFile(), randomBelow(9000, 3_000_000));
      case 18, 19 -> run("truncate -s " + randomBelow(9000, 9_000_000), anyFile());
      default -> fallocate();
    }
  }

  private int randomBelow(int firstBound, int secondBound) {
    return random.nextInt(random.nextBoolean() ? firstBound : secondBound);
  }

  /** Runs a command on a path, which it returns. */
  private String run(String command, String path) {
    script.append(command).append(' ').append(quoted(path)).append('\n');
    return path;
  }

  /** Like {@link #run}, but tolerates unsupported operations and lack of space. */
  private void attempt(String command, String path) {
    script.append(command).append(' ').append(quoted(path)).append(" 2>/dev/null || :\n");
  }

  private void write(String file, int offset) {
    int length = random.nextInt(4) == 0 ? random.nextInt(LARGE) : randomBelow(200, 9000);
    int from = random.nextInt(POOL_BYTES - LARGE);
    String input =
        "if=%s iflag=skip_bytes,count_bytes skip=%d count=%d".formatted(pool, from, length);
    String output = "oflag=seek_bytes conv=notrunc seek=" + offset;
    run("dd bs=1M status=none " + input + " " + output, "of=" + file);
  }

  private void fallocate() {
    String how = List.of("", "-n ", "-p ", "-p ", "-z ", "-c ", "-i ").get(random.nextInt(7));
    int unit = random.nextBoolean() ? 4096 : 1;
    attempt(
        "fallocate %s-o %d -l %d"
            .formatted(how, unit * random.nextInt(100), unit * (1 + random.nextInt(100))),
        anyFile());
  }

  private void createSpecialFile() {
    String path = newPath();
    if (random.nextInt(3) == 0) {
      run("mkfifo", path);
      return;
    }
    // The largest device numbers that XFS supports.
    int major = random.nextInt(random.nextBoolean() ? 256 : 512);
    int minor = randomBelow(256, 1 << 18);
    char kind = random.nextBoolean() ? 'b' : 'c';
    script.append("mknod %s %c %d %d\n".formatted(quoted(path), kind, major, minor));
  }

  private void setAttribute() {
    String namespace = List.of("user", "trusted", "security").get(random.nextInt(3));
    String value = "v".repeat(randomBelow(60, 3000));
    attempt("setfattr -n %s.n%d -v %s".formatted(namespace, random.nextInt(20), value), anyPath());
  }

  /** Times before 1970 have no fraction, because find prints it ambiguously. */
  private void changeInode() {
    switch (random.nextInt(3)) {
      case 0 -> run("chmod " + Integer.toOctalString(random.nextInt(010000)), anyPath());
      case 1 ->
          run("chown %d:%d".formatted(random.nextInt(1 << 17), random.nextInt(1 << 30)), anyPath());
      default -> {
        long seconds = random.nextLong(-(1L << 31), random.nextBoolean() ? 1L << 31 : LAST_SECOND);
        String fraction = seconds < 0 ? "" : ".%09d".formatted(random.nextInt(1_000_000_000));
        run("touch -d @" + seconds + fraction, anyPath());
      }
    }
  }

  private void move() {
    String from = anyFile();
    files.remove(from);
    run("mv -T " + quoted(from), newFile());
  }

  private void removeOrCreateMany() {
    if (random.nextInt(3) == 0) {
      String directory = run("mkdir", newPath());
      directories.add(directory);
      String name = "many".repeat(1 + random.nextInt(20));
      script.append(
          "( cd %s; i=0; while [ $i -lt %d ]; do : > %s$i; i=$((i + 1)); done )\n"
              .formatted(quoted(directory), 100 + random.nextInt(400), name));
    } else if (directories.size() > 4 && random.nextInt(4) == 0) {
      String gone = directories.get(1 + random.nextInt(directories.size() - 1));
      run("rm -r", gone);
      directories.removeIf(each -> each.equals(gone) || each.startsWith(gone + "/"));
      files.removeIf(each -> each.startsWith(gone + "/"));
    } else {
      String gone = anyFile();
      files.remove(gone);
      run("rm", gone);
    }
  }

  private String anyPath() {
    return random.nextInt(4) == 0 ? directories.get(random.nextInt(directories.size())) : anyFile();
  }

  /** Returns an existing file, creating one if there is none. */
  private String anyFile() {
    if (files.isEmpty()) {
      write(newFile(), 0);
    }
    return files.get(random.nextInt(files.size()));
  }

  private String newFile() {
    String path = newPath();
    files.add(path);
    return path;
  }

  /** Unique by its number, and short enough for any file system. */
  private String newPath() {
    String directory = directories.get(random.nextInt(directories.size()));
    return directory + "/" + count++ + bytes(random.nextInt(random.nextInt(5) == 0 ? 240 : 30));
  }

  /** Mostly letters, else any bytes that a name may have. */
  private String bytes(int length) {
    boolean letters = random.nextInt(3) > 0;
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      char next = (char) (letters ? 'a' + random.nextInt(26) : 1 + random.nextInt(255));
      text.append(next == '/' ? '-' : next);
    }
    return text.toString();
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
