package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.command.vmbackup.RestoreCommandTest;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.live.LiveImages;
import io.intarsia.testing.Privilege;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The commands' JSON output matches docs/reference/json.md: every key and its type, and no other
 * keys.
 */
@Tag("daemon")
class JsonDocumentsTest {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final Pattern LINK = Pattern.compile("\\[[^]]+]\\(#([^)]+)\\)");
  private static final String BASE = "All keys of ";
  private static final String LIST = "list of ";

  @TempDir Path home;

  /** Types by key, by section. */
  private final Map<String, Map<String, String>> sections = new HashMap<>();

  /** Types by command. */
  private final Map<String, String> commands = new TreeMap<>();

  private void readDocument() throws IOException {
    Map<String, String> section = commands;
    for (String line : Files.readAllLines(Path.of("../../docs/reference/json.md"))) {
      if (line.startsWith("## ")) {
        section = new LinkedHashMap<>();
        sections.put(line.substring(3), section);
      } else if (line.startsWith(BASE)) {
        section.put(BASE, line);
      } else if (line.startsWith("| `")) {
        String[] cells = line.split(" *\\| *", -1);
        for (String name : cells[1].split(", ", -1)) {
          section.put(name.replace("`", ""), cells[2]);
        }
      }
    }
  }

  /** The section that the text links to. */
  private Map<String, String> section(String text) {
    Matcher link = LINK.matcher(text);
    assertThat(link.find()).as(text).isTrue();
    Map<String, String> keys =
        new HashMap<>(Objects.requireNonNull(sections.get(link.group(1)), text));
    String base = keys.remove(BASE);
    if (base != null) {
      keys.putAll(section(base));
    }
    return keys;
  }

  private void check(JsonNode node, String type, String where) {
    if (type.startsWith(LIST)) {
      assertThat(node.isArray()).as(where).isTrue();
      for (JsonNode each : node) {
        check(each, type.substring(LIST.length()), where + "[]");
      }
    } else if (type.startsWith("[")) {
      checkObject(node, section(type), where);
    } else {
      boolean hasType =
          switch (type) {
            case "text" -> node.isString();
            case "number" -> node.isNumber();
            case "boolean" -> node.isBoolean();
            default -> throw new AssertionError(where + " has the type " + type);
          };
      assertThat(hasType).as("%s is %s, not %s", where, node, type).isTrue();
    }
  }

  private void checkObject(JsonNode node, Map<String, String> keys, String where) {
    assertThat(node.isObject()).as(where).isTrue();
    keys.forEach((key, type) -> {
      JsonNode value = node.get(key);
      if (value == null) {
        assertThat(type).as("%s.%s is missing", where, key).contains(", or missing");
      } else if (value.isNull()) {
        assertThat(type).as("%s.%s is null", where, key).contains(", or null");
      } else {
        check(value, type.split(", or ", 2)[0], where + "." + key);
      }
    });
    for (String key : node.propertyNames()) {
      boolean isBytes = key.endsWith("Bytes") && keys.containsKey(key.replaceAll("Bytes$", ""));
      assertThat(isBytes || keys.containsKey(key)).as("%s.%s is documented", where, key).isTrue();
    }
  }

  /** Runs a command, validates its output, and marks the command as covered. */
  private void run(String command, int status, String... words) {
    List<String> all = new ArrayList<>(List.of("--json"));
    all.addAll(List.of(words));
    Run run = Run.at(home, all.toArray(String[]::new));
    assertThat(run.status()).as("%s: %s", command, run.err()).isEqualTo(status);
    check(command, run.out());
  }

  /** The disks here have no package manager that could leave any. */
  private void recordEvidence() throws IOException {
    var advisories = List.of(new PatchEvidence.KnownAdvisory("CVE-1", "dash", "low", true));
    var packages = List.of(new PatchEvidence.ChangedPackage("dash", null, "1"));
    EvidenceLog log = EvidenceLog.of("log");
    var evidence =
        new PatchEvidence(
            packages,
            advisories,
            advisories,
            List.of("/a.rpmnew"),
            List.of("/etc/b"),
            List.of("a"),
            log,
            log,
            log);
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      ReleaseService releases = LibraryServices.of(library).releases();
      releases.recordEvidence(
          "disk", releases.attempts("disk", 1).getFirst().id(), EvidenceCodec.encode(evidence));
    }
  }

  /** Starts a server command, runs an action while it serves, and stops it. */
  private void runServing(String command, Runnable meanwhile, String... words) {
    List<String> all = new ArrayList<>(List.of("--json"));
    all.addAll(List.of(words));
    Run run = Run.serving(home, meanwhile, all.toArray(String[]::new));
    assertThat(run.status()).as("%s: %s", command, run.err()).isZero();
    check(command, run.out());
  }

  private void check(String command, byte[] out) {
    seen.add(command);
    JsonNode document = MAPPER.readTree(out);
    if (document instanceof ObjectNode object && object.has("warnings")) {
      check(object.remove("warnings"), LIST + "text", command + ".warnings");
    }
    if (document instanceof ObjectNode object && object.has("gaps")) {
      check(object.remove("gaps"), LIST + "[gap](#gap)", command + ".gaps");
    }
    check(document, Objects.requireNonNull(commands.get(command), command), command);
  }

  private final List<String> seen = new ArrayList<>();

  @Test
  void outputMatchesTheDocumentedSchema() throws Exception {
    readDocument();
    Path image = image();
    String disk = image.toString();
    run("init", 0, "init");
    run("checkin", 0, "checkin", disk, "disk", "--free-space", "drop", "--message", "a note");
    run("checkin", 0, "checkin", disk, "disk", "--no-index");
    run("reindex", 0, "reindex", "disk@2");
    run("checkout", 0, "checkout", "disk", home.resolve("out.raw").toString());
    run("deploy", 0, "deploy", "disk", home.resolve("deployed.raw").toString());
    run("cache fill", 0, "cache", "fill", home.resolve("cache").toString(), "--size", "1MiB");
    String chain = home.resolve("chain").toString();
    run("checkout", 0, "checkout", "disk", chain, "--layers");
    String top = chain + "/disk@2.qcow2";
    run("checkin", 0, "checkin", top, "chain", "--layers", "--allow-backing", chain);
    try (Mirror mirror = new Mirror()) {
      run("checkin", 0, "checkin", mirror.put("/disk.img", new byte[4096]), "downloaded");
      run("show", 0, "show", "downloaded");
      run("refresh", 0, "refresh", "--all");
    }
    run("upstreams", 0, "upstreams");
    run("list", 0, "list");
    run("versions", 0, "versions", "disk");
    run("digest", 0, "digest", "disk");
    run("show", 0, "show", "disk@1");
    run("ls", 0, "ls", "-R", "disk@1:/");
    run("extract", 0, "extract", "disk@1:/etc", home.resolve("out").toString());
    run("compare", 0, "compare", "disk@1", "disk@2");
    run("compare --packages", 0, "compare", "--packages", "disk@1", "disk@2");
    run("compare --stat", 0, "compare", "--stat", "disk@1:/etc/link", "disk@1:/etc/os-release");
    run("similarity", 0, "similarity", "disk@1", "disk@2");
    run("inventory", 0, "inventory", home.resolve("tables").toString());
    run("search", 0, "search", "noise");
    run("search --package", 0, "search", "--package", "*");
    run("reindex --text", 0, "reindex", "--text");
    run("checkin", 0, "checkin", disk, "derived", "--derived-from", "disk@1");
    run("outdated", 0, "outdated");
    run("outdated --unbootable", 0, "outdated", "--unbootable");
    if (Privilege.MOUNT.isAvailable()) { // for root, even a dry run mounts the image
      run("rebase", 0, "rebase", "derived", "--onto", "disk", "--dry-run");
    }
    run("packages", 0, "packages", "disk");
    run("packages", 0, "packages", "--all");
    String advisory =
        "{\"id\": \"CVE-1\", \"affected\": [{\"package\": {\"ecosystem\": \"Debian\","
            + " \"name\": \"dash\"}, \"versions\": [\"0.5.12-2\"]}]}";
    String file = Files.writeString(home.resolve("advisory.json"), advisory).toString();
    run("patch --save", 0, "patch", "disk", "--save", "--firmware", "bios");
    run("patch", 1, "patch", "disk", "--no-boot", "--advisories", file);
    run("show", 0, "show", "disk");
    recordEvidence();
    run("show --attempts", 0, "show", "disk", "--attempts");
    run("show --attempt", 0, "show", "disk", "--attempt", "latest");
    run("scan --advisories", 0, "scan", "disk", "derived", "--advisories", file);
    run("scan --with", 0, "scan", "disk", "--with", "ls");
    runOnLiveImages();
    runOnBackups();
    runServing("nbd", () -> {}, "nbd", "--listen", "unix:" + home.resolve("nbd"));
    runServing("serve", () -> {}, "serve", "--socket", home.resolve("socket").toString());
    Libraries.create(home.resolve("mirror"), 1 << 16).close();
    run("push", 0, "push", "disk@1", home.resolve("mirror").toString());
    run("pull", 0, "pull", "disk@1", home.resolve("mirror").toString());
    run("mirror", 0, "mirror", home.resolve("bucket").toString());
    run("provenance", 0, "provenance", "disk");
    run("default", 0, "default", "disk", "1");
    run("describe", 0, "describe", "disk", "a disk");
    run("label", 0, "label", "disk", "team=web");
    run("access", 0, "access", "disk", "--grant", "@everybody:read");
    runOnUsers();
    run("lock", 0, "lock", "disk", "--reason", "a test");
    run("list", 0, "list");
    run("show", 0, "show", "disk");
    run("unlock", 0, "unlock", "disk");
    run("rename", 0, "rename", "disk", "other");
    run("config", 0, "config");
    run("config", 0, "config", "gc.auto", "1%");
    run("stats", 0, "stats");
    run("stats NAME", 0, "stats", "other");
    run("where", 0, "where");
    run("where", 0, "where", "--host");
    run("protect", 0, "protect", "other@2");
    run("unprotect", 0, "unprotect", "other@2");
    run("expire", 0, "expire", "--keep-last", "1", "--dry-run");
    run("remove", 0, "remove", "other@2");
    run("list --removed", 0, "list", "--removed");
    run("versions --removed", 0, "versions", "other", "--removed");
    run("undelete", 0, "undelete", "other@2");
    run("remove", 0, "remove", "other@2", "--purge");
    run("log", 0, "log");
    run("gc", 0, "gc", "--dry-run");
    run("optimize", 0, "optimize");
    run("rebuild", 0, "rebuild", "catalog");
    run("--version", 0, "--version");
    runOnKeys();
    runOnPictures();
    damageLargestPack();
    run("verify", 3, "verify");
    run("list", 0, "list");
    run("extract", 3, "extract", "other:/", home.resolve("rest").toString());
    run("repair", 3, "repair");
    run("heal", 0, "heal");
    runOnCluster(disk);
    Privilege.MOUNT.assume(); // otherwise rebase has not run
    assertThat(seen).containsAll(commands.keySet());
  }

  private void runOnBackups() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      LibraryServices.of(library)
          .backups()
          .report(
              new BackupAttempt(
                  "a", new UUID(0, 1) + "", "host", "disk", 1, null, List.of(), null, 0, 0));
      LibraryServices.of(library)
          .backups()
          .report(
              new BackupAttempt(
                  "b", new UUID(0, 2) + "", "host", "b", null, "full", List.of(), null, 0, 0));
    }
    Run.good(home, "verify");
    run("backups", 1, "backups");
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String webhook = "http://127.0.0.1:" + notListening.getLocalPort();
      run("notify", 1, "notify", "--webhook", webhook, "--test");
    }
    run("notify", 0, "notify", "--webhook", "off");
    String toml =
        "store = '%s/.intarsia'\nverify = false\nconnect = 'test:///default'\nskip = true\ngc = 2";
    String settings = Files.writeString(home.resolve("nightly.toml"), toml.formatted(home)) + "";
    run("nightly --dry-run", 1, "nightly", "--config", settings, "--dry-run");
    run("nightly --test", 1, "nightly", "--config", settings, "--test");
    run("nightly", 1, "nightly", "--config", settings);
    run("backups --runs", 0, "backups", "--runs");
    run("backups --run", 0, "backups", "--run", "latest");
    run("nightly --status", 0, "nightly", "--config", settings, "--status");
    run("nightly --set", 0, "nightly", "--config", settings, "--set", "gc=false");
    run("backups --forget", 0, "backups", "--forget", "b");
  }

  private void runOnLiveImages() throws IOException {
    run("clone", 0, "clone", "disk@1", "vm");
    run("clone", 0, "clone", "--empty", "--size", "1GiB", "empty");
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        LiveImages images = new LiveImages(library);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {1}, 0, 1);
      run("live", 0, "live");
    }
    run("commit", 0, "commit", "vm", "disk");
    assertThat(Run.at(home, "--json", "commit", "vm").text()).isEqualTo("null\n");
    run("edit", 1, "edit", "--all", "--part", "none", "--", "true");
    run("resize", 0, "resize", "vm", "1GiB");
    run("discard", 0, "discard", "vm");
    run("test-boot", 1, "test-boot", "disk", "--output", home.resolve("boot").toString());
    RestoreCommandTest.addBackup(home, "web", 0);
    run("restore", 0, "restore", "web", "--copy=" + home, "--no-start", RestoreCommandTest.LIBVIRT);
    Files.write(home.resolve("web.raw"), new byte[512]);
    run("restore --dry-run", 0, "restore", "web", "--dry-run", RestoreCommandTest.LIBVIRT);
    run("restore --dry-run", 1, "restore", "none", "--dry-run", RestoreCommandTest.LIBVIRT);
    run("restore --dry-run", 0, RestoreCommandTest.replace(home, "", "--dry-run"));
    run("restore --replace", 0, RestoreCommandTest.replace(home, ""));
  }

  private void runOnCluster(String disk) throws IOException {
    try (TestCluster cluster = new TestCluster()) {
      String store = cluster.create();
      String one = cluster.host(store, home.resolve("one")).toString();
      String other = cluster.host(store, home.resolve("other")).toString();
      run("init", 0, "--store", one, "init");
      run("checkin", 0, "--store", one, "checkin", disk, "disk");
      run("clone", 0, "--store", one, "clone", "disk", "vm");
      run("live", 0, "--store", other, "live");
      run("takeover", 0, "--store", other, "takeover", "vm");
      Run.good(home, "push", "web", one);
      Run restored =
          Run.good(
              home,
              "--json",
              "--store",
              one,
              "restore",
              "web",
              "--no-start",
              RestoreCommandTest.LIBVIRT);
      String stop = MAPPER.readTree(restored.out()).at("/server/stop").asString();
      ProcessHandle server =
          ProcessHandle.of(Long.parseLong(stop.replace("kill ", ""))).orElseThrow();
      server.destroy();
      server.onExit().join();
      check("restore", restored.out());
      Runnable list = () -> run("nodes", 0, "--store", other, "nodes");
      runServing("node", list, "--store", one, "node", "--listen", "127.0.0.1:0");
    }
  }

  private void runOnUsers() throws IOException {
    String password = Files.writeString(home.resolve("password"), "correct horse\n").toString();
    String noStore = home.resolve("none").toString();
    run("doctor", 1, "doctor", "--store", noStore, "--connect", "test:///default");
    run("backup", 1, "backup", "--all", "--connect", "test:///default");
    run("user add", 0, "user", "add", "anna.test", "--group", "web", "--password-file", password);
    for (String change : List.of("change", "disable", "enable")) {
      run("user " + change, 0, "user", change, "anna.test");
    }
    run("user password", 0, "user", "password", "anna.test", "--password-file", password);
    run("user", 0, "user");
    run("token create", 0, "token", "create", "--user", "anna.test", "--image", "disk");
    run("token", 0, "token");
    run("publish NAME", 0, "publish", "disk");
    run("publish NAME", 0, "publish", "disk", "--secret", "--expires", "1d");
    run("publish", 0, "publish");
    run("publish --disable", 0, "publish", "--disable");
    run("publish --enable", 0, "publish", "--enable");
    run("unpublish", 0, "unpublish", "disk");
    String id = Run.json(home, "token").get(0).get("id").asString();
    run("token revoke", 0, "token", "revoke", id);
    run("user remove", 0, "user", "remove", "anna.test");
  }

  private void runOnKeys() throws IOException {
    String key = Files.writeString(home.resolve("key"), "01".repeat(32)).toString();
    String second = Files.writeString(home.resolve("second"), "staple and more").toString();
    String store = home.resolve("sealed").toString();
    run("init", 0, "--store", store, "--key-file", key, "init", "--encrypt");
    run("key add", 0, "--store", store, "--key-file", key, "key", "add", "--new-key-file", second);
    run("key list", 0, "--store", store, "--key-file", key, "key", "list");
    run("key remove", 0, "--store", store, "--key-file", key, "key", "remove", "2");
    run("key rotate", 0, "--store", store, "--key-file", key, "key", "rotate");
  }

  private void runOnPictures() throws IOException {
    String key = home.resolve("picture.key").toString();
    String picture = home.resolve("picture.png").toString();
    ImageIO.write(
        new BufferedImage(50, 40, BufferedImage.TYPE_3BYTE_BGR), "png", new File(picture));
    run("picture keygen", 0, "picture", "keygen", key);
    run("picture sense", 0, "picture", "sense", picture, "--key", key, "--samples", "50");
    run("picture solve", 0, "picture", "solve", picture + ".samples");
    run(
        "picture recover",
        0,
        "picture",
        "recover",
        picture + ".samples",
        "--key",
        key,
        "-o",
        picture);
  }

  private Path image() throws Exception {
    Path tree = Files.createDirectories(home.resolve("tree/etc"));
    byte[] noise = new byte[900_000];
    new Random(1).nextBytes(noise);
    Files.write(tree.resolve("noise"), noise);
    Files.createSymbolicLink(tree.resolve("link"), Path.of("noise"));
    Files.writeString(tree.resolve("os-release"), "ID=debian");
    Path dpkg = Files.createDirectories(home.resolve("tree/var/lib/dpkg"));
    Files.writeString(dpkg.resolve("status"), "Package: dash\nVersion: 0.5.12-2\n");
    Path image = home.resolve("disk.raw");
    ProcessBuilder builder =
        new ProcessBuilder(
            "mke2fs", "-q", "-F", "-t", "ext4", "-d", home.resolve("tree") + "", image + "", "8m");
    builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(builder.inheritIO().start().waitFor()).isZero();
    return image;
  }

  private void damageLargestPack() throws IOException {
    Path largest = home;
    try (Stream<Path> packs = Files.walk(home.resolve(".intarsia/packs"))) {
      for (Path pack : packs.filter(Files::isRegularFile).toList()) {
        largest = largest.equals(home) || Files.size(pack) > Files.size(largest) ? pack : largest;
      }
    }
    byte[] bytes = Files.readAllBytes(largest);
    bytes[bytes.length / 2] ^= 1;
    Files.write(largest, bytes);
    Files.deleteIfExists(
        Path.of(largest.toString().replace("/packs/", "/heal/").replace(".pack", ".heal")));
    FileTrees.delete(home.resolve(".intarsia/read-cache")); // repair would restore the data from it
  }
}
