package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which modules and packages may depend on which, as docs/internals/architecture.md describes. */
class ArchitectureTest {
  private static final String ROOT = "io.intarsia.";
  private static final Path SOURCES = Path.of("../..");

  private static List<CompiledClass> classes = List.of();

  @BeforeAll
  static void readClasses() throws IOException {
    classes = CompiledClass.all();
  }

  /** Matches the classes in some of the program's packages, separated by spaces, and below them. */
  private static Predicate<String> in(String packages) {
    Predicate<String> any = _ -> false;
    for (String each : packages.strip().split(" ", -1)) {
      any = any.or(below(ROOT + each));
    }
    return any;
  }

  private static Predicate<String> below(String packageName) {
    String prefix = packageName + ".";
    return name -> name.startsWith(prefix);
  }

  /** Matches the classes whose simple names match a regular expression. */
  private static Predicate<String> named(String pattern) {
    Predicate<String> matches = Pattern.compile(pattern).asMatchPredicate();
    return name ->
        matches.test(name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1));
  }

  private static String packageOf(String name) {
    return name.substring(0, name.lastIndexOf('.'));
  }

  private static void forbid(Predicate<String> users, Predicate<String> used, String reason) {
    List<CompiledClass> checked = classes.stream().filter(each -> users.test(each.name())).toList();
    assertThat(checked).as("classes that the rule applies to").isNotEmpty();
    List<String> found = new ArrayList<>();
    for (CompiledClass user : checked) {
      user.uses().stream().filter(used).forEach(name -> found.add(user.name() + " uses " + name));
    }
    assertThat(found).as(reason).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "bytes, ''",
    "formats, bytes",
    "store, bytes",
    "sqlite, ''",
    "catalog, sqlite",
    "packages, bytes",
    "library, bytes formats store catalog packages",
    "mirror, bytes store catalog library",
    "live, bytes formats store catalog packages library",
    "nbd, bytes formats store catalog packages library live",
    "backup, bytes formats store catalog packages library live nbd",
    "boot, bytes formats store catalog packages library live nbd backup",
    "fuse, bytes formats store catalog packages library live",
    "pictures, ''",
    "directory, bytes sqlite formats store catalog packages library live fuse",
    "maintain, bytes formats store catalog packages library live nbd boot fuse",
    "text, bytes formats store catalog packages library",
    "remote, bytes formats store catalog packages library live",
    "command, bytes formats store catalog packages library live pictures remote",
    "server, bytes formats store catalog packages library live pictures remote command",
    "cluster, bytes store sqlite",
    "nightly, bytes store catalog library mirror backup remote command",
    "cli, bytes formats store catalog packages library live nbd fuse directory pictures maintain"
        + " text remote command server cluster backup boot mirror nightly",
  })
  void modulesDependOnlyOnLowerLayers(String module, String lower) {
    forbid(
        in(module),
        below("io.intarsia").and(in(module + " " + lower).negate()),
        "dependencies point down the layers");
  }

  /** These six modules share a package prefix, so their directories tell them apart. */
  @Test
  void libraryModulesDependOnlyOnLowerLayers() throws IOException {
    Set<String> above = new HashSet<>();
    for (String module : List.of("library", "operations", "inspect", "disks", "host", "versions")) {
      Set<String> own = packagesIn(SOURCES.resolve("core/" + module + "/src/main/java"));
      assertThat(own).as("no package is split between modules").noneMatch(above::contains);
      forbid(
          name -> own.contains(packageOf(name)),
          below("io.intarsia").and(name -> above.contains(packageOf(name))),
          "dependencies point down the layers");
      above.addAll(own);
    }
  }

  private static List<String> modules() throws IOException {
    String pom = Files.readString(SOURCES.resolve("pom.xml"));
    List<String> modules =
        Pattern.compile("<module>(.*)</module>")
            .matcher(pom)
            .results()
            .map(m -> m.group(1))
            .toList();
    assertThat(modules).isNotEmpty();
    return modules;
  }

  @Test
  void fuzzTestsRegisterTheFuzzInputsExtension() throws IOException {
    Pattern fuzzTest = Pattern.compile("^ *@FuzzTest", Pattern.MULTILINE);
    for (String module : modules()) {
      for (Path file : javaFiles(SOURCES.resolve(module + "/src/test/java"))) {
        String source = Files.readString(file);
        if (fuzzTest.matcher(source).find()) {
          assertThat(source).as(file.toString()).contains("@RegisterExtension", "new FuzzInputs()");
        }
      }
    }
  }

  @Test
  void modulesStaySmall() throws IOException {
    for (String module : modules()) {
      long lines = 0;
      for (Path file : javaFiles(SOURCES.resolve(module + "/src/main/java"))) {
        lines += Files.readAllLines(file).size();
      }
      assertThat(lines).as("lines of main code in " + module).isLessThanOrEqualTo(35_000);
    }
  }

  private static Set<String> packagesIn(Path root) throws IOException {
    return javaFiles(root).stream()
        .map(file -> root.relativize(file.getParent()).toString().replace('/', '.'))
        .collect(Collectors.toSet());
  }

  private static List<Path> javaFiles(Path root) throws IOException {
    if (Files.notExists(root)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  @Test
  void parsersDoNotAccessTheFileSystem() {
    forbid(
        in("formats").and(named(".*AllowedBackingFiles.*").negate()),
        below("java.nio.file"),
        "parsers take a ByteSource, so that no image can make them open a host file");
  }

  @Test
  void onlyImageWritersUseChannels() {
    forbid(
        // ZipReader gives its library a LimitedChannel, which reads a ByteSource.
        in("formats").and(named(".*Writer|ZipReader").negate()),
        below("java.nio.channels"),
        "parsers take a ByteSource, so that they can be fuzzed and read whatever is stored");
  }

  @Test
  void confinesSqlToTheDatabasePackages() {
    forbid(
        in("sqlite catalog.sqlite").negate(),
        below("org.sqlite"),
        "SQLite-specific code is not duplicated");
    forbid(
        in("sqlite catalog.sqlite cluster.database cluster.node directory.names").negate(),
        below("java.sql"),
        "the catalog's database must be replaceable");
    forbid(
        in("catalog.sqlite").or(named("StoreCatalog")).negate(),
        in("catalog.sqlite"),
        "one class selects the catalog's implementation");
    forbid(
        name -> packageOf(name).equals(ROOT + "catalog"),
        below("java.nio.file"),
        "a catalog need not be a file");
  }

  /**
   * There are two exceptions: the store's root package both defines the shared types and assembles
   * the parts, and the lists of all readers and signatures are in the package of their interface.
   */
  @Test
  void packagesHaveNoCycles() {
    Predicate<String> exempt =
        named("FileSystems|DiskImages|ForeignSignatures")
            .or(name -> packageOf(name).equals(ROOT + "store"));
    Map<String, Set<String>> uses = new TreeMap<>();
    for (CompiledClass user : classes) {
      if (!exempt.test(user.name())) {
        Set<String> used = uses.computeIfAbsent(packageOf(user.name()), _ -> new HashSet<>());
        user.uses().stream()
            .filter(below("io.intarsia"))
            .forEach(name -> used.add(packageOf(name)));
        used.remove(packageOf(user.name()));
      }
    }
    Set<String> done = new HashSet<>();
    uses.keySet().forEach(start -> assertNoCycle(start, new ArrayList<>(), uses, done));
  }

  private static void assertNoCycle(
      String next, List<String> path, Map<String, Set<String>> uses, Set<String> done) {
    assertThat(path).as("a cycle of packages").doesNotContain(next);
    if (done.add(next)) {
      path.add(next);
      uses.getOrDefault(next, Set.of()).forEach(used -> assertNoCycle(used, path, uses, done));
      path.removeLast();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "store.gc, store.verify store.repair",
    "store.verify, store.gc store.repair",
    "store.repair, store.gc",
  })
  void gcVerifyAndRepairAreSeparate(String part, String others) {
    forbid(in(part), in(others), "they change independently; only repair builds on verify");
  }

  @Test
  void readPlansBuildOnChunkReaders() {
    forbid(named("ChunkReader"), in("store.read"), "an interface does not know its users");
    forbid(
        named("StoreReader|PackReader|ReadPlanner"), named("ReadPlan"), "a plan calls its reader");
  }

  /** CacheFiles holds the deploy cache, which is not part of a store. */
  @Test
  void onlyStoreBackendsAccessStoreFiles() {
    Predicate<String> local = named("DirectoryBlobs|LocalCoordination");
    assertThat(
            classes.stream()
                .filter(each -> each.constructs().stream().anyMatch(local))
                .map(CompiledClass::name))
        .as("a store need not be a directory")
        .isNotEmpty()
        .allMatch(named("DirectoryLocation|CacheFiles"));
  }

  @Test
  void onlyTheConversionsCastALibrary() throws ClassNotFoundException {
    assertThat(classes.stream().flatMap(each -> each.libraryCasts().stream()))
        .as("take a LibraryServices or LocalServices instead")
        .containsExactlyInAnyOrder("LibraryServices.of", "LocalServices.of");
    assertThat(Class.forName(ROOT + "library.LocalLibrary").getInterfaces())
        .as("only a cast could reach another interface")
        .allMatch(part -> !Modifier.isPublic(part.getModifiers()));
  }

  @Test
  void onlyTheBudgetReadsTheHeapLimit() {
    assertThat(
            classes.stream()
                .filter(each -> each.calls().contains("maxMemory"))
                .map(CompiledClass::name))
        .as("caches must not grow with the host's memory")
        .containsExactly(ROOT + "bytes.work.Budget");
  }

  @Test
  void onlyTheBudgetCountsProcessors() {
    Set<String> sizedByProcessors =
        Set.of(
            "availableProcessors",
            "commonPool",
            "newWorkStealingPool",
            "parallel",
            "parallelStream",
            "parallelSort");
    assertThat(
            classes.stream()
                .filter(each -> !Collections.disjoint(each.calls(), sizedByProcessors))
                .map(CompiledClass::name))
        .as("memory must not grow with the number of processors")
        .containsExactly(ROOT + "bytes.work.Budget");
  }

  private static Stream<String> callersOf(String... members) {
    return classes.stream()
        .filter(each -> !Collections.disjoint(each.calls(), List.of(members)))
        .map(CompiledClass::name);
  }

  @Test
  void onlyOneClassStartsPrograms() {
    assertThat(
            callersOf(
                "java.lang.ProcessBuilder.start",
                "java.lang.ProcessBuilder.startPipeline",
                "java.lang.Runtime.exec"))
        .as("use Programs.start, which writes to the debug log")
        .containsExactly(ROOT + "bytes.process.Programs");
    assertThat(callersOf("POSIX_SPAWNP", "EXECV"))
        .as("these need the C library, and write their own entries")
        .isNotEmpty()
        .allMatch(named("LibC|Fusermount|ServerProcess"));
  }

  @Test
  void programsGetOurInputOnlyIfItIsMeantForThem() {
    String builder = "java.lang.ProcessBuilder.";
    assertThat(callersOf(builder + "inheritIO", builder + "redirectInput"))
        .as("use ProgramInput; TerminalWidth gives stty our output, not our input")
        .isNotEmpty()
        .allMatch(named("ProgramInput|TerminalWidth"));
    Predicate<String> runUsersCommands =
        named("CaptiveCommand|DiskCommand|HostCommand|AttachedSsh|BackgroundCommand");
    Predicate<String> readNothingOfIt = named("ProgramInput|TerminalModes|SocketKeeper");
    assertThat(callersOf(ROOT + "bytes.process.ProgramInput.inherited"))
        .as("our input may be a disk; use ProgramInput.ifTerminal for a program that prompts")
        .isNotEmpty()
        .allMatch(runUsersCommands.or(readNothingOfIt));
  }

  @Test
  void theOutputOfProgramsIsBounded() {
    Predicate<String> haveLimitsOfTheirOwn =
        named(
            "SupervisedProcess|WorkerProcess|SshLogin|Http2Pipe|SocketKeeper|Uplink|Qemu|AgentProcess");
    assertThat(
            callersOf(
                "java.lang.Process.getInputStream",
                "java.lang.Process.getErrorStream",
                "java.lang.Process.inputReader",
                "java.lang.Process.errorReader"))
        .as("use ProgramOutput, unless a protocol limits each message")
        .isNotEmpty()
        .allMatch(named("ProgramOutput").or(haveLimitsOfTheirOwn));
  }

  @Test
  void debugMessagesAreLiterals() throws IOException {
    Pattern other =
        Pattern.compile(
            "DebugLog\\s*(\\.|::)(event|ignored|retry|failed)(?!\\((\\s*\"[^\"]*\"\\s*\\+?)+[,)])");
    for (String module : modules()) {
      for (Path file : javaFiles(SOURCES.resolve(module + "/src/main/java"))) {
        String source = Files.readString(file);
        assertThat(source.contains("DebugLog") && other.matcher(source).find())
            .as("%s computes a message, which could contain a secret", file)
            .isFalse();
      }
    }
  }

  @Test
  void onlyOneClassLooksUpNativeFunctions() {
    forbid(
        name -> !name.equals(ROOT + "bytes.linux.LibC"),
        name -> name.equals("java.lang.foreign.SymbolLookup"),
        "LibCTest checks each function against the oldest supported glibc");
  }

  @Test
  void forbidsUtilHelperAndCommonInClassNames() {
    assertThat(classes.stream().map(CompiledClass::name))
        .as("catch-all classes grow without bound; name a class for its responsibility")
        .noneMatch(Pattern.compile("(Util|Helper|Common)[^.]*$").asPredicate());
  }
}
