package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.PageVisitor;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The pages of live images, for a user who may read one image. {@code ClusterTest} covers multiple
 * hosts.
 */
class LivePagesTest {
  private static final Principal ANNA = new Principal("anna.test", Set.of(), false);

  @TempDir Path home;
  private Library library;
  private Library annasLibrary;
  private PageVisitor anna;

  @BeforeEach
  void start() throws Exception {
    library = Libraries.create(home.resolve("store"), 1 << 16);
    Path disk = Files.write(home.resolve("disk"), new byte[1 << 16]);
    library.checkIn(CheckInRequest.of(disk, "base"), Progress.none());
    library.changeAccess("base", List.of(new AccessGrant(ANNA.name(), AccessRight.READ)));
    annasLibrary = Libraries.forUser(library, ANNA);
    anna = new PageVisitor(library, ANNA);
    String form = anna.form("/clone?from=base") + "&from=base&name=vm";
    assertThat(List.of(anna.post("/clone", form), anna.post("/clone", form)))
        .containsOnly("/live/vm");
  }

  @AfterEach
  void stop() throws IOException {
    anna.close();
    annasLibrary.close();
    library.close();
  }

  private void write() throws IOException {
    try (LiveImages images = new LiveImages(annasLibrary);
        WritableDisk disk = images.open("vm")) {
      disk.write(0, new byte[] {7}, 0, 1);
    }
  }

  @Test
  void commitRunsOnceAndIncludesWritesAfterThePageLoaded() throws Exception {
    String form = anna.form("/live/vm") + "&image=mine&message=--a+note";
    assertThat(anna.text("/live/vm")).as("no write permission on base").contains("commit vm IMAGE");
    write();
    String job = anna.post("/live/vm/commit", form);
    assertThat(anna.ended(job)).contains("is backed by mine@1");
    assertThat(anna.post("/live/vm/commit", form)).isEqualTo(job);
    assertThat(annasLibrary.versions("mine")).extracting("message").containsExactly("--a note");
    assertThat(anna.text("/activity")).contains("from vm: --a note").doesNotContain("on mine@1");
  }

  @Test
  void refusesToDiscardIfWrittenSinceTheConfirmationPage() throws Exception {
    String before = anna.form("/live/vm/discard");
    write();
    assertThat(anna.post("/live/vm/discard", before)).contains("was written to or committed");
    assertThat(anna.text("/live/vm/discard")).contains("will be permanently lost");
    String form = anna.form("/live/vm/discard");
    assertThat(List.of(anna.post("/live/vm/discard", form), anna.post("/live/vm/discard", form)))
        .containsOnly("/live");
    assertThat(LibraryServices.of(annasLibrary).liveRecords().list()).isEmpty();
  }

  @Test
  void rejectsStaleFormsForARecreatedLiveImage() throws Exception {
    String form = anna.form("/live/vm/discard");
    try (LiveImages images = new LiveImages(annasLibrary)) {
      images.discard("vm");
      images.create("vm", ImageReference.parse("base"), null, null);
    }
    for (String action : List.of("discard", "commit", "takeover")) {
      assertThat(anna.post("/live/vm/" + action, form)).contains("another live image has taken");
    }
    assertThat(LibraryServices.of(annasLibrary).liveRecords().list()).hasSize(1);
  }

  @Test
  void filtersTheListByPermissionAndQuery() throws Exception {
    try (LiveImages others = new LiveImages(library);
        LiveImages images = new LiveImages(annasLibrary)) {
      others.createEmpty("hidden", 4096);
      images.createEmpty("running", 4096);
      images.open("running");
      assertThat(anna.text("/live")).contains("running open", "vm closed").doesNotContain("hidden");
      assertThat(anna.text("/live?state=open")).contains("running").doesNotContain("vm closed");
      assertThat(anna.text("/live?filter=BASE@1")).contains("vm closed").doesNotContain("running");
    }
    assertThat(anna.page("/live?filter=%22%3E%3Cq%3E&host=%22%3E%3Cq%3E")).doesNotContain("<q>");
    library.changeAccess("base", List.of(new AccessGrant(ANNA.name(), null)));
    assertThat(anna.text("/live") + anna.text("/live/vm")).doesNotContain("base");
    assertThat(anna.text("/live?filter=base")).contains("No live image matches");
  }
}
