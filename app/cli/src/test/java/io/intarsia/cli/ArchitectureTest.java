package io.intarsia.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameContaining;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchPredicates.are;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The house of docs/internals/architecture.md: which module and package may know which. */
class ArchitectureTest {
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(place -> !place.contains("-tests.jar"))
          .importPackages("io.intarsia");

  @ParameterizedTest
  @CsvSource({
    "bytes, ''",
    "formats, bytes",
    "store, bytes",
    "sqlite, ''",
    "catalog, sqlite",
    "packages, bytes",
    "library, bytes formats store catalog packages",
    "live, bytes formats store catalog packages library",
    "nbd, bytes formats store catalog packages library live",
    "backup, bytes formats store catalog packages library live nbd",
    "boot, bytes formats store catalog packages library live nbd backup",
    "fuse, bytes formats store catalog packages library live",
    "pictures, ''",
    "directory, bytes sqlite formats store catalog packages library live fuse",
    "maintain, bytes formats store catalog packages library live fuse",
    "text, bytes formats store catalog packages library",
    "remote, bytes formats store catalog library live",
    "command, bytes formats store catalog packages library live pictures remote",
    "server, bytes formats store catalog packages library live pictures remote command",
    "cluster, bytes store sqlite",
    "cli, bytes formats store catalog packages library live nbd fuse directory pictures maintain"
        + " text remote command server cluster backup boot",
  })
  void modulesKnowOnlyWhatLiesBelow(String module, String below) {
    String[] allowed = (module + " " + below).strip().split(" ");
    for (int i = 0; i < allowed.length; i++) {
      allowed[i] = "io.intarsia." + allowed[i] + "..";
    }
    classes()
        .that()
        .resideInAPackage("io.intarsia." + module + "..")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(allowed).or(not(resideInAPackage("io.intarsia.."))))
        .because("arrows go one way: bytes <- formats, store <- library <- cli; catalog <- library")
        .check(ALL);
  }

  @Test
  void parsersNameNoFiles() {
    noClasses()
        .that()
        .resideInAPackage("io.intarsia.formats..")
        .and(are(not(simpleNameContaining("AllowedBackingFiles"))))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.nio.file..")
        .because("parsers take a ByteSource, so that no image can lead them to a path of the host")
        .check(ALL);
  }

  @Test
  void onlyWritersOfImagesHaveAChannel() {
    noClasses()
        .that()
        .resideInAPackage("io.intarsia.formats..")
        .and(are(not(simpleNameEndingWith("Writer"))))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.nio.channels..")
        .because(
            "parsers take a ByteSource, so that they can be fuzzed and read whatever is stored")
        .check(ALL);
  }

  @Test
  void onlyOnePackageKnowsSqlite() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.intarsia.sqlite..", "io.intarsia.catalog.sqlite..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("org.sqlite..")
        .because("what SQLite needs is written once")
        .check(ALL);
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.intarsia.sqlite..",
            "io.intarsia.catalog.sqlite..",
            "io.intarsia.cluster.database..",
            "io.intarsia.cluster.node..",
            "io.intarsia.directory.names..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.sql..")
        .because("another database can then keep the catalog")
        .check(ALL);
    noClasses()
        .that()
        .resideOutsideOfPackage("io.intarsia.catalog.sqlite..")
        .and(are(not(simpleName("StoreCatalog"))))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.intarsia.catalog.sqlite..")
        .because("one class chooses what keeps the catalog")
        .check(ALL);
    noClasses()
        .that()
        .resideInAPackage("io.intarsia.catalog")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.nio.file..")
        .because("a catalog need not lie in a file")
        .check(ALL);
  }

  /** The store's root package is its face: what all name, and what puts all together. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "(io.intarsia.bytes..)",
        "(io.intarsia.formats..)",
        "io.intarsia.store.(*..)",
        "(io.intarsia.sqlite..)",
        "(io.intarsia.catalog..)",
        "(io.intarsia.library..)",
        "(io.intarsia.live..)",
        "(io.intarsia.nbd..)",
        "(io.intarsia.backup..)",
        "(io.intarsia.boot..)",
        "(io.intarsia.fuse..)",
        "(io.intarsia.directory..)",
        "(io.intarsia.pictures..)",
        "(io.intarsia.packages..)",
        "(io.intarsia.maintain..)",
        "(io.intarsia.text..)",
        "(io.intarsia.remote..)",
        "(io.intarsia.command..)",
        "(io.intarsia.server..)",
        "(io.intarsia.cluster..)",
        "(io.intarsia.cli..)"
      })
  void packagesHaveNoCycles(String packages) {
    slices()
        .matching(packages)
        .should()
        .beFreeOfCycles()
        .ignoreDependency(listOfAllReaders(), DescribedPredicate.alwaysTrue())
        .because("a package that another one needs can then be read, tested and changed before it")
        .check(ALL);
  }

  /** Lists that stand beside the interface and name each implementation below it, once. */
  private static DescribedPredicate<JavaClass> listOfAllReaders() {
    return simpleName("FileSystems").or(simpleName("DiskImages"));
  }

  @ParameterizedTest
  @CsvSource({
    "gc, io.intarsia.store.verify.. io.intarsia.store.repair..",
    "verify, io.intarsia.store.gc.. io.intarsia.store.repair..",
    "repair, io.intarsia.store.gc..",
  })
  void maintenanceOfTheStoreIsThreeRooms(String room, String others) {
    noClasses()
        .that()
        .resideInAPackage("io.intarsia.store." + room + "..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(others.split(" "))
        .because("gc, verification and repair change apart; only repair builds on verification")
        .check(ALL);
  }

  @Test
  void onlyStoreLocationsReachTheFilesOfAStore() {
    noClasses()
        .that(are(not(simpleName("DirectoryLocation"))))
        .and(are(not(simpleName("CacheFiles")))) // the cache of deploy is no part of a store
        .should()
        .callConstructorWhere(target(owner(simpleName("DirectoryBlobs"))))
        .orShould()
        .callConstructorWhere(target(owner(simpleName("LocalCoordination"))))
        .because("a store may lie elsewhere than in a directory")
        .check(ALL);
  }

  @Test
  void classesAreNamedByWhatTheyDo() {
    noClasses()
        .should()
        .haveNameMatching(".*\\.[^.]*(Util|Helper|Common)[^.]*")
        .because("a class for anything grows without end; a name says what belongs into it")
        .check(ALL);
  }
}
