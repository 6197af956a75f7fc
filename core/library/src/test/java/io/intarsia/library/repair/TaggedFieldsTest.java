package io.intarsia.library.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.record.RecordFile;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What this release does with the fields of a later one. */
class TaggedFieldsTest {
  private static final TaggedFields IGNORABLE =
      new TaggedFields("{\"later\": [1.50, {\"a\": null}]}");

  @TempDir Path home = Path.of("");
  private final KeySource keys = () -> Secret.of(TestKeys.hexadecimal(1));
  private Path store = Path.of("");

  @BeforeEach
  void checkIn() throws IOException {
    store = home.resolve("store");
    Path disk = Files.write(home.resolve("disk"), Seeded.bytes(Seeded.fixed(), 10_000));
    Secret key = Secret.of(TestKeys.hexadecimal(1));
    try (Library library = Libraries.createEncrypted(store, StoreOptions.DEFAULT, key).library()) {
      library.checkIn(CheckInRequest.of(disk, "web"), Progress.none());
    }
  }

  /** Writes the first record again, as a later release would have. */
  private void rewriteWith(TaggedFields fields) throws IOException {
    try (Workspace workspace = new Workspace(store, keys)) {
      VersionRecord record = VersionRecordCodec.decode(workspace.records().read(1));
      byte[] payload = VersionRecordCodec.encode(record.with(fields));
      workspace
          .store()
          .commit(
              null,
              records -> {
                records.restore(1, payload, VersionRecordCodec.version(payload));
                return 1L;
              });
    }
    Shell.run(store, "rm -r catalog*");
  }

  private TaggedFields fields(Path directory, KeySource source) throws IOException {
    try (Workspace workspace = new Workspace(directory, source)) {
      return VersionRecordCodec.decode(workspace.records().read(1)).fields();
    }
  }

  @Test
  void ignorableFieldsSurviveReencryptionRepairAndPush() throws IOException {
    rewriteWith(IGNORABLE);
    Path other = home.resolve("other");
    try (LibraryServices library = LibraryServices.of(Libraries.open(store, keys));
        LibraryServices copy = LibraryServices.of(Libraries.create(other, StoreOptions.DEFAULT))) {
      assertThat(library.versions("web")).hasSize(1);
      library.rotateKey();
      library.reencrypt(Progress.none());
      assertThat(fields(store, keys)).isEqualTo(IGNORABLE);

      Shell.run(store, "rm records/*1.rec records/*1-copy");
      assertThat(library.repair(List.of(), keys, Progress.none()).damaged()).isEmpty();
      assertThat(fields(store, keys)).isEqualTo(IGNORABLE);

      new PushVersion(library.transfer(), copy.transfer(), Progress.none(), RateLimit.NONE)
          .run(ImageReference.parse("web"), null);
    }
    assertThat(fields(other, KeySource.NONE)).isEqualTo(IGNORABLE);
  }

  @Test
  void anUnknownRequiredFieldIsRefusedByNameAndNothingIsFreed() throws IOException {
    rewriteWith(new TaggedFields("{\"later\":1,\"!wormhole\":true}"));
    byte[] record = Files.readAllBytes(store.resolve(RecordFile.key(1)));
    List<IoConsumer<Library>> calls =
        List.of(
            Library::list,
            library -> library.gc(false, Progress.none()),
            library -> library.repair(List.of(), keys, Progress.none()));
    for (IoConsumer<Library> call : calls) {
      assertThatThrownBy(
              () -> {
                try (Library library = Libraries.open(store, keys)) {
                  call.accept(library);
                }
              })
          .hasMessageContaining("requires the field 'wormhole'");
    }
    assertThat(store.resolve(RecordFile.key(1))).hasBinaryContent(record);
    assertThat(store.resolve("packs")).isDirectoryRecursivelyContaining(Files::isRegularFile);
  }
}
