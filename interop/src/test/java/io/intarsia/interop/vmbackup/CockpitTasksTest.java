package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.intarsia.interop.Browser;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the Cockpit page starts and shows tasks, with a stub of Cockpit. */
@Tag("browser")
class CockpitTasksTest {
  /** A task has its own command and log, and no timer waits for it. */
  private static final String NOT_SHARED =
      "(Description|Documentation|Wants|Type|Exec\\w+|TimeoutStartSec|SyslogIdentifier|Standard\\w+)=.*";

  @TempDir Path page;

  @Test
  void backupHasThePropertiesOfTheNightlyService() throws IOException {
    String words =
        resultOf(
            """
            let result;
            window.cockpit = { spawn: async words => result = words.join('\\n') };
            await startTask('backup', 'title', []);
            """);
    Path service = Path.of("../app/cli/src/package/intarsia-backup.service");
    assertThat(shared(words.lines().map(word -> word.replace("--property=", ""))))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(shared(Files.readString(service).lines()));
  }

  private static List<String> shared(Stream<String> lines) {
    return lines.filter(line -> line.matches("\\w+=.*") && !line.matches(NOT_SHARED)).toList();
  }

  @Test
  void showsMessagesWhateverTheirWordingAndOrderOfKeys() throws IOException {
    String output =
        resultOf(
            """
            const log = `{"message": "web: full", "type": "warning"}
            null
            {"type":"of a hook"}
            {"type":"info","mess
            {"type":"error","message":"db: full"}
            {"summary":true,"type":"error","message":"in other words"}
            EXIT_STATUS=1
            `;
            window.cockpit = { spawn: () => ({ catch() {}, close() {}, stream: read => read(log) }) };
            const card = new TaskCard('unit', () => {});
            await followTask('unit', event => card.update(event));
            const result = card.root.querySelector('pre').textContent;
            """);
    assertThat(output.lines())
        .containsExactly(
            "web: full",
            "null",
            "{\"type\":\"of a hook\"}",
            "{\"type\":\"info\",\"mess",
            "db: full");
  }

  /** Runs a script in the page, and returns its variable {@code result}. */
  private String resultOf(String script) throws IOException {
    Tool.run("cp", "-rT", "../app/cockpit/src", page);
    Files.writeString(
        page.resolve("main.js"),
        """
        import { element } from './dom.js';
        import { TaskCard } from './task-card.js';
        import { followTask, startTask } from './units.js';
        %s
        document.body.replaceChildren(element('main', {}, element('pre', {}, `RESULT:${result}`)));
        """
            .formatted(script));
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            page,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    try (Browser browser = new Browser("http://127.0.0.1:" + server.getAddress().getPort())) {
      browser.open("/");
      browser.await("RESULT:");
      return browser.text().replace("RESULT:", "").strip();
    } finally {
      server.stop(0);
    }
  }
}
