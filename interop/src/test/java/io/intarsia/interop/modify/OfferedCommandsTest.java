package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that the start page offers, on small systems with a real package manager. */
@Tag("root")
@Tag("slow")
class OfferedCommandsTest {
  private static final Pattern ALERT =
      Pattern.compile("(?s)<li><span>(.*?)</span> <code class=\"command\">(.*?)</code></li>");

  private final Cli cli;
  private final AptMirror mirror;
  private final Path advisories;
  private final LocalServices library;
  private final LibraryServer server;
  private final HttpClient client = HttpClient.newHttpClient();

  private record Offer(String problem, String command) {}

  OfferedCommandsTest(@TempDir Path directory) throws IOException {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
    mirror = new AptMirror(directory);
    advisories =
        Files.writeString(
            directory.resolve("osv.json"),
            """
            {"id": "TEST-ssl", "affected": [{"package": {"ecosystem": "Debian:12", "name": "ssl"},
              "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "2"}]}]}]}
            """);
    library = LocalServices.of(Libraries.open(cli.store()));
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        LibraryServer.start(
            library,
            new ServerSettings(null, address, null, null, List.of()),
            _ -> new Principal("boss.test", Set.of(), true),
            _ -> {},
            null);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
    library.close();
    mirror.close();
  }

  private String page(String address) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + address);
    var response = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(address).isEqualTo(200);
    return response.body();
  }

  private static String text(String html) {
    return html.replaceAll("<[^>]*>", "").replaceAll("\\s+", " ").strip();
  }

  /** The host's disk may be nearly full, which is no problem of an image. */
  private List<Offer> offers() throws Exception {
    return ALERT
        .matcher(page("/"))
        .results()
        .map(each ->
            new Offer(
                text(each.group(1)),
                text(each.group(2)).replaceFirst("^sudo intarsia --store \\S+ ", "")))
        .filter(each -> !each.command.startsWith("gc "))
        .toList();
  }

  /** Adds only what the test's surroundings need: its advisories, its mirror, and no boot test. */
  private Cli.Outcome run(String command) {
    String words =
        command
            + (command.matches("(patch|scan) .*") ? " --advisories " + advisories : "")
            + (command.startsWith("patch ")
                ? " --no-boot --allow-address " + mirror.address()
                : "");
    return cli.run((Object[]) words.split(" ", -1));
  }

  /** Runs the command beside the problem that starts with this text. */
  private void solve(String problem) throws Exception {
    List<Offer> offers = offers();
    Offer offer =
        offers.stream()
            .filter(each -> each.problem.startsWith(problem))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no '" + problem + "' in " + offers));
    assertThat(text(page("/images/" + problem.split("[@ ]", 2)[0]))).contains(offer.command);
    Cli.Outcome outcome = run(offer.command);
    assertThat(outcome.status()).as("%s: %s", offer, outcome.err()).isZero();
    assertThat(offers()).as("after " + offer).noneMatch(each -> each.problem.startsWith(problem));
  }

  @Test
  void eachCommandSolvesTheProblemThatItStandsBeside() throws Exception {
    mirror.publish("ssl", "1");
    mirror.publish("ssl", "2");
    cli.good("checkin", mirror.disk("base", "echo old >etc/policy", "ssl_1"), "base");
    Path ours = mirror.disk("ours", "echo ours >etc/policy", "ssl_1");
    cli.good("checkin", ours, "billing", "--derived-from", "base");
    cli.good("checkin", ours, "shop", "--derived-from", "billing");
    cli.good("checkin", mirror.disk("theirs", "echo theirs >etc/policy", "ssl_1"), "base");

    run("scan base");
    solve("base@2 has 1 known vulnerability");
    assertThat(run("patch billing").status()).isEqualTo(1);
    assertThat(offers())
        .filteredOn(each -> each.problem.startsWith("shop"))
        .map(Offer::command)
        .containsExactly("rebase billing --onto base@3 --ours");
    Matcher log = Pattern.compile("href=\"([^\"]*)\">Log of the attempt").matcher(page("/"));
    assertThat(log.find()).isTrue();
    assertThat(page(log.group(1))).contains("/etc/policy");
    solve("billing was not patched");
    solve("shop is derived from billing@1");
    solve("billing@1 has 1 known vulnerability");
    assertThat(offers()).isEmpty();

    cli.good("default", "billing@1");
    assertThat(text(page("/images/billing")))
        .contains("To install the withdrawn update again", "patch billing --retry")
        .doesNotContain("rebase billing");
    cli.good("default", "billing@3");

    cli.good("default", "base@2");
    solve("billing is derived from base@3, which was withdrawn");
    solve("shop is derived from billing@3, which was withdrawn");
    solve("base@2 has 1 known vulnerability");
  }
}
