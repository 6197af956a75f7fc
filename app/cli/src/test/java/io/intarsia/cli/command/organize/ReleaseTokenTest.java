package io.intarsia.cli.command.organize;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Deployment;
import io.intarsia.cli.Run;
import io.intarsia.library.Library;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A CI job adds candidates through a server, and releases them. */
class ReleaseTokenTest {
  @TempDir Path home;

  private void succeeds(Deployment server, String command) throws Exception {
    Run run = server.run(command);
    assertThat(run.status()).as(run.err()).isZero();
  }

  @Test
  void aWriteTokenAddsCandidatesAndAReleaseTokenPromotesThem() throws Exception {
    Files.write(home.resolve("disk"), new byte[4096]);
    try (Deployment server = new Deployment(home)) {
      server.start(Deployment.Setting.WRITE_TOKEN);
      succeeds(server, "checkin ~/disk web");
      succeeds(server, "checkin ~/disk web --keep-default");
      succeeds(server, "--store ~/job init");
      for (String option : new String[] {"", " --keep-default"}) {
        succeeds(server, "--store ~/job checkin ~/disk shop");
        succeeds(server, "--store ~/job push shop $STORE" + option);
      }
      try (Library library = server.open()) {
        assertThat(library.list()).hasSize(2).allMatch(each -> each.defaultVersion() == 1);
        assertThat(library.versions("shop")).hasSize(2);
        assertThat(server.run("default web@2").err()).contains("your token does not permit");

        server.useToken(server.prepare("token create --user builder --release --image web"));
        succeeds(server, "default web@2");
        assertThat(library.image("web").defaultVersion()).isEqualTo(2);
        succeeds(server, "default web@1");
        assertThat(server.run("remove web@2").err()).contains("your token does not permit");
        assertThat(server.prepare("token")).containsPattern("builder +release +web");
      }
    }
  }
}
