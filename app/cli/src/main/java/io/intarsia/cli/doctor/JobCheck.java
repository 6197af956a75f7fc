package io.intarsia.cli.doctor;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveSnapshots;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.client.ServerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings, servers and processes that would make a step of the nightly job fail. */
record JobCheck(Intarsia program, NightlySettings job) {
  Finding run() throws IOException {
    List<String> problems = new ArrayList<>(job.problems());
    List<String> stores = new ArrayList<>(job.destinations(Key.PUSH));
    stores.add(job.get(Key.STORE));
    for (String store : stores) {
      ServerAddress server = ServerAddress.parse(store);
      if (server != null) {
        try (LibraryServices library =
            JobProgram.of(program, job.environment()).stores().open(server)) {
          library.chunkSize(); // an earlier release is refused
        } catch (IOException e) {
          problems.add(Probe.message(e));
        }
      }
    }
    if (!job.destinations(Key.MIRROR).isEmpty() && !job.store().isRemote()) {
      problems.addAll(LiveSnapshots.obstacles(job.store().path()));
    }
    return problems.isEmpty()
        ? Finding.ok("no setting stops the nightly job")
        : Finding.warning(
            Passwords.hidden(job.withoutSecrets(String.join("; ", problems))),
            "correct that, then run 'intarsia nightly --test'; see also docs/guides/upgrading.md");
  }
}
