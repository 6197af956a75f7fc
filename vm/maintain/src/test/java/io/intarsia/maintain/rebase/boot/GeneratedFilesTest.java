package io.intarsia.maintain.rebase.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.maintain.rebase.StoredSystems;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PathConflict;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which state a rebase leaves to the image's programs, and what it gives them. */
class GeneratedFilesTest {
  /** {@code pam PROFILE...} writes the files in the format of pam-auth-update. */
  private static final String PAM =
      """
      pam() {
        for type in account auth password session session-noninteractive; do
          jump=$#
          { echo '# here are the per-package modules (the "Primary" block)'
            for each; do
              echo "$type [success=$jump default=ignore] pam_$each.so nullok"; jump=$((jump - 1))
            done
            echo "# here's the fallback if no module succeeds"
            echo "$type requisite pam_deny.so"
          } >etc/pam.d/common-$type
          for each; do
            printf 'Module: %s\\n[success=end default=ignore]\\tpam_%s.so nullok\\n' $each $each
          done >var/lib/pam/$type
        done
        printf '%s\\n' "$@" >>var/lib/pam/seen
      }
      auth=etc/pam.d/common-auth
      mkdir -p etc/pam.d var/lib/pam; put usr/sbin/pam-auth-update ''; pam unix old
      """;

  @TempDir Path directory = Path.of("");

  private record Outcome(MergePlan plan, List<String> tasks, List<Change> inputs) {}

  private Outcome rebase(String common, String ours, String theirs) throws Exception {
    try (StoredSystems systems = new StoredSystems(directory, common, ours, theirs)) {
      ThreeTrees trees = systems.trees();
      GeneratedFiles generated = new GeneratedFiles(trees);
      MergePlan plan = systems.merge(generated, false);
      var tasks = new GeneratorTasks(trees, generated, plan.paths(), false, Set.of(), Set.of());
      return new Outcome(plan, tasks.list(), generated.inputs().changes());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "put etc/ca-certificates/update.d/hook 1, distrust /etc/ssl/certs/old.pem;update-ca-certificates --fresh",
    "true, ''"
  })
  void tellsTheImagesHooksOfTheCertificatesThatTheBaseAddedAndRemoved(String ours, String tasks)
      throws Exception {
    Outcome outcome =
        rebase(
            """
            trust() {
              put usr/local/share/ca-certificates/$1.crt $1; put etc/ssl/certs/ca-certificates.crt $1
              ln -s /usr/local/share/ca-certificates/$1.crt etc/ssl/certs/$1.pem
            }
            put usr/sbin/update-ca-certificates ''; mkdir -p etc/ca-certificates/update.d; trust old
            """,
            ours,
            "rm etc/ssl/certs/old.pem usr/local/share/ca-certificates/old.crt; trust new");

    assertThat(String.join(";", outcome.tasks)).isEqualTo(tasks);
  }

  @ParameterizedTest
  @CsvSource({
    "debian:a, debian:a debian:b, debian:a debian:c, false",
    "debian:a, debian:a own, debian:a debian:c, false",
    "debian:a, debian:a debian:b, debian:a company, true",
    "debian:a, debian:b company, debian:a company, false",
    "debian:a company, debian:b company, debian:a, true"
  })
  void reportsAConflictIfJavasKeystoreWouldLoseAnEditOfTheBase(
      String common, String ours, String theirs, boolean isConflict) throws Exception {
    String tool = "put usr/sbin/update-ca-certificates ''; mkdir -p etc/ssl/certs/java; ";
    Outcome outcome = rebase(tool + keystore(common), keystore(ours), keystore(theirs));
    assertThat(outcome.plan.conflicts()).hasSize(isConflict ? 1 : 0);
  }

  /** Returns a command that installs a keystore with one of this JDK's CAs under each alias. */
  private String keystore(String aliases) throws Exception {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init((KeyStore) null);
    var certificate = ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0];
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (String alias : aliases.split(" ", -1)) {
      store.setCertificateEntry(alias, certificate);
    }
    Path file = Files.createTempFile(directory, "cacerts", "");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "changeit".toCharArray());
    }
    return "cp " + file + " etc/ssl/certs/java/cacerts";
  }

  @ParameterizedTest
  @CsvSource({
    "put etc/aliases.db 1, put etc/aliases 2, newaliases",
    "put etc/aliases.db 1, put etc/other 2, ''",
    "true, put etc/aliases 2, ''",
    "true, put etc/aliases 2; put etc/aliases.db 2, ''"
  })
  void generatesAFileOfTheImageWhoseInputComesFromTheBase(String ours, String theirs, String task)
      throws Exception {
    Outcome outcome = rebase("put usr/bin/newaliases ''; put etc/aliases 1", ours, theirs);
    assertThat(String.join(",", outcome.tasks)).isEqualTo(task);
  }

  @Test
  void keepsTheImagesHistoryOfEtcAndItsPackageCaches() throws Exception {
    String write =
        "for each in etc/.git/index etc/.etckeeper var/lib/command-not-found/commands.db;"
            + " do put $each $side; done; put etc/.git/objects/$side 1";
    assertThat(rebase(write, "", "").plan)
        .isEqualTo(new MergePlan(List.of(), List.of(), List.of()));
  }

  @Test
  void combinesPamProfilesAndKeepsTheEditsOfEachSide() throws Exception {
    Outcome outcome =
        rebase(
            PAM,
            "pam unix old sss; echo session optional pam_own.so >>etc/pam.d/common-session",
            "pam faillock unix; sed -i 's/ nullok//' $auth");

    assertThat(outcome.plan).isEqualTo(new MergePlan(List.of(), List.of(), List.of()));
    assertThat(outcome.tasks).containsExactly("pam --enable faillock sss unix --remove old");
    assertThat(input(outcome, "/etc/pam.d/common-auth")).doesNotContain("nullok");
    assertThat(input(outcome, "/var/lib/pam/auth")).contains("faillock");
    assertThat(input(outcome, "/etc/pam.d/common-session")).contains("pam_own.so");
    assertThat(input(outcome, "/var/lib/pam/session")).contains("sss");
  }

  @ParameterizedTest
  @CsvSource({
    "sed -i 's/nullok/debug/' $auth, sed -i 's/ nullok//' $auth",
    "sed -i '2i auth required pam_own.so' $auth, true",
    "echo faillock >>var/lib/pam/seen, true"
  })
  void reportsAConflictIfPamsToolWouldLoseAChange(String ours, String theirs) throws Exception {
    Outcome outcome = rebase(PAM, "pam unix sss; " + ours, "pam faillock unix; " + theirs);

    assertThat(outcome.plan.conflicts()).map(PathConflict::path).contains("/etc/pam.d/common-auth");
    assertThat(outcome.tasks).isEmpty();
  }

  private static String input(Outcome outcome, String path) {
    return outcome.inputs.stream()
        .filter(change -> change.path().equals(path))
        .map(change -> ((Change.Write) change).text())
        .findAny()
        .orElseThrow();
  }
}
