package io.intarsia.nightly.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.backup.take.Vm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tomlj.Toml;

class SettingsDraftTest {
  private static final Vm DB = new Vm("1234", "db");

  @TempDir Path home;

  private Path file() {
    return home.resolve("nightly.toml");
  }

  private SettingsDraft draft(String text) throws IOException {
    return new SettingsDraft(
        Files.writeString(file(), text),
        home.resolve("variables"),
        Map.of("INTARSIA_STORE", "/new"),
        null);
  }

  private String saved(SettingsDraft draft) throws IOException {
    draft.save();
    return Files.readString(file());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void keepsCommentsAndOtherSettings(String newline) throws IOException {
    SettingsDraft draft =
        draft(
            """
            \uFEFF# Größe
              Store = "/a#b"  # the "big" disk
            #mail = "ops@example.org"
            keep-last = 3 # why
            verify='5 %'
            mirror = [
              "a:",
            ] # two soon
            before-job = '''
            [ -d /x ]
            #gc = 1
            '''

            #[vm.test]
            #keep-daily = 1
            [vm.1234] # db
            keep-daily = 30\
            """
                .replace("\n", newline));
    draft.set(Key.STORE, "/new");
    draft.set(Key.MAIL, "a@example.org, b@example.org");
    draft.set(Key.KEEP_LAST, "");
    draft.set(Key.VERIFY, "5%");
    draft.set(null, Key.MIRROR, List.of("a:", "b,c=d:"));
    draft.set(Key.GC, "on");
    draft.set(Key.KEEP_DAILY, "7");
    draft.set(DB, Key.SKIP, List.of("true"));

    assertThat(saved(draft))
        .isEqualTo(
            """
            \uFEFF# Größe
              store = "/new"  # the "big" disk
            #mail = "ops@example.org"
            mail = ["a@example.org", "b@example.org"]
            # why
            verify='5 %'
            mirror = ["a:", "b,c=d:"] # two soon
            before-job = '''
            [ -d /x ]
            #gc = 1
            '''
            gc = true
            keep-daily = 7

            #[vm.test]
            #keep-daily = 1
            [vm.1234] # db
            keep-daily = 30
            skip = true
            """
                .replace("\n", newline));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-a b",
        "<\"b\">",
        "it's \"x\\",
        "a.b",
        "a]\nstore = '/x' #",
        "é\u00A0😀",
        "007",
        "no"
      })
  void namesAndValuesStayText(String text) throws IOException {
    Vm vm = new Vm("1", text);
    SettingsDraft draft = draft("gc = true\n");
    draft.set(vm, Key.SKIP, List.of("true"));
    draft.set(vm, Key.PRE_COMMAND, List.of(text));
    assertThat(Toml.parse(saved(draft)).get(List.of("vm", text, "pre-command"))).isEqualTo(text);

    draft = draft(Files.readString(file()));
    draft.set(vm, Key.SKIP, List.of("false"));
    draft.set(vm, Key.PRE_COMMAND, List.of());
    assertThat(saved(draft)).isEqualTo("gc = true\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vm = {db = {exclude-disks = 'vdb', freeze = false}}",
        "vm.db.freeze = false",
        "[vm.db]\nexclude-disks = [\n'vdb', # swap\n]"
      })
  void refusesLayoutsThatItCannotKeep(String text) {
    assertThatThrownBy(() -> draft(text).set(DB, Key.EXCLUDE_DISKS, List.of("vdc")))
        .hasMessageContaining("by hand");
  }

  @Test
  void savesAnInvalidFileOnlyOnceItIsFixed() throws IOException {
    SettingsDraft draft = draft("gc = 2\n");
    draft.set(Key.JOBS, "2");
    assertThatThrownBy(draft::save)
        .hasMessageContainingAll(
            "the setting 'gc' is wrong", "correct or remove it", "nightly.toml (line 1)");
    draft.set(Key.GC, "false");
    assertThat(saved(draft)).isEqualTo("gc = false\njobs = 2\n");
  }

  @Test
  void refusesAChangeThatAVariableOverrides() throws IOException {
    Files.writeString(home.resolve("variables"), "INTARSIA_BACKUP_OPTIONS=--exclude db --jobs 2");
    assertThatThrownBy(() -> draft("").set(Key.JOBS, "3")).hasMessageContaining("variables:1");
    assertThatThrownBy(() -> draft("").set(DB, Key.SKIP, List.of("no")))
        .hasMessageContaining("variables:1");
  }

  @Test
  void keepsLinksModesAndConcurrentEdits() throws IOException {
    Path real = Files.createFile(home.resolve("real"));
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r-----"));
    Files.createSymbolicLink(file(), real);
    SettingsDraft first = draft("");
    SettingsDraft second = draft("");
    first.set(Key.JOBS, "2");
    second.set(Key.JOBS, "3");
    first.save();

    assertThatThrownBy(second::save).hasMessageContaining("someone else");
    assertThat(real).hasContent("jobs = 2");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rw-r-----");
  }
}
