package io.intarsia.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.PackageCondition;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds each kind of request, and runs it on a new store. */
public final class Requests {
  private static final ImageReference WEB = new ImageReference("web", null);
  private static final int SECTOR_BYTES = 512;

  private final Library library;
  private final PrintStream out;

  private Requests(Library library, PrintStream out) {
    this.library = library;
    this.out = out;
  }

  /** Takes a raw disk, and an empty directory for the store and the disks that it writes. */
  public static void main(String[] args) throws IOException {
    run(Path.of(args[0]), Path.of(args[1]), System.out);
  }

  static void run(Path disk, Path directory, PrintStream out) throws IOException {
    try (Library library = Libraries.create(directory.resolve("store"), StoreOptions.DEFAULT)) {
      Requests requests = new Requests(library, out);
      requests.checkInChanges(requests.checkIn(disk));
      requests.checkOut(directory);
      requests.search();
      requests.maintain();
    }
  }

  private CheckInResult checkIn(Path disk) throws IOException {
    library.checkIn(CheckInRequest.of(disk, "web"), Progress.none());

    CheckInRequest nightly = CheckInRequest.builder("web").file(disk).message("nightly").build();
    library.checkIn(nightly, Progress.none());

    CheckInRequest streamed = nightly.toBuilder().file(null).message("streamed").build();
    try (InputStream stream = Files.newInputStream(disk)) {
      return library.checkIn(GivenImage.ofStream(stream), streamed, Progress.none());
    }
  }

  /** A real program would pass a running VM's disk, and the ranges that the VM has written. */
  private void checkInChanges(CheckInResult base) throws IOException {
    try (ByteSource disk = library.openDisk(WEB, 0)) {
      ChangedRanges written = ChangedRanges.of(RangeList.of(0, SECTOR_BYTES), disk.size());
      library.checkIn(
          new ChangedDisk(disk, base.id(), 0, written),
          CheckInRequest.builder("web").message("changed").build(),
          Progress.none());

      GivenMachine machine =
          new GivenMachine(
              List.of(
                  new GivenMachine.Disk(disk, SECTOR_BYTES, new GivenMachine.Changes(0, written))),
              List.of(new Attachment("notes.txt", "one disk\n".getBytes(UTF_8))),
              base.id());
      library.checkIn(
          machine, CheckInRequest.builder("web").message("machine").build(), Progress.none());
    }
    library.versions("web").forEach(each -> out.println(each.reference() + " " + each.message()));
  }

  private void checkOut(Path directory) throws IOException {
    CheckOutRequest raw = CheckOutRequest.builder(WEB).file(directory.resolve("web.raw")).build();
    library.checkOut(raw, OutputStream.nullOutputStream(), Progress.none());

    CheckOutRequest qcow2 =
        raw.toBuilder().file(directory.resolve("web.qcow2")).format("qcow2").build();
    library.checkOut(qcow2, OutputStream.nullOutputStream(), Progress.none());

    library.deploy(
        new DeployRequest(WEB, directory.resolve("deployed.raw"), null, null), Progress.none());
  }

  private void search() throws IOException {
    library.search(
        new SearchQuery("os-release".getBytes(UTF_8), null, null, /* allVersions= */ false),
        hit -> out.println("found " + new String(hit.file().path(), UTF_8)));

    library.searchPackages(
        new PackageQuery(
            List.of(PackageCondition.parse("openssl<3.1")), null, /* allVersions= */ false),
        (version, found) -> out.println(version + " has openssl " + found.version()));
  }

  private void maintain() throws IOException {
    Retention newestTwo = new Retention(/* last= */ 2, 0, 0, 0);
    out.println(
        "removed " + library.removeAllBut("web", newestTwo, /* dryRun= */ false).versions());

    out.println("damaged: " + library.verify(VerifyRequest.full(), Progress.none()).damaged());
  }
}
