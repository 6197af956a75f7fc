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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Cockpit page's settings form, with a stub of Cockpit and the commands that it runs. */
@Tag("browser")
class CockpitSettingsTest {
  /** Like Cockpit, it passes the output of a failed process as a second argument. */
  private static final String MAIN =
      """
      import { showSettings } from './settings.js';

      const status = { store: { state: 'new' }, settings: { store: '/backup' }, vms: [], problems: [] };
      const failing = {
        input() {},
        then() {},
        catch: handler => handler({ message: 'the timer was not set up' }, '{"recoveryKey": "THE-KEY", "ssh": []}'),
      };
      window.cockpit = { spawn: words => words.includes('--set') ? failing : Promise.resolve(JSON.stringify(status)) };
      showSettings(status);
      const form = document.querySelector('#settings');
      form.hidden = false;
      form.requestSubmit();
      """;

  @TempDir Path page;

  @Test
  void showsTheRecoveryKeyBeforeTheErrorOfAFailedSave() throws IOException {
    Tool.run("cp", "-rT", "../app/cockpit/src", page);
    Files.writeString(page.resolve("main.js"), MAIN);
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            page,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    try (Browser browser = new Browser("http://127.0.0.1:" + server.getAddress().getPort())) {
      browser.open("/");
      browser.await("THE-KEY");
      assertThat(browser.text()).doesNotContain("not set up");
      browser.follow("I have saved it outside this host", "the timer was not set up");
    } finally {
      server.stop(0);
    }
  }
}
