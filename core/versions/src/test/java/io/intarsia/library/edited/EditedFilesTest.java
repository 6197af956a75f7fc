package io.intarsia.library.edited;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.record.TaggedFields;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EditedFilesTest {
  @Test
  void aLargeEditKeepsItsPathsCoveredAndTheLinesOfSettings() throws IOException {
    Map<String, FileEdit> paths = new HashMap<>();
    for (int i = 0; i < 20_000; i++) {
      paths.put("/srv/site/" + i + "/index", FileEdit.between("old", "new"));
    }
    paths.put("/etc/app.conf", FileEdit.between("Root yes\nPort 1", "Root no\nPort 1"));

    TaggedFields fields =
        TaggedFields.NONE.with(
            EditedFiles.FIELD, EditedFiles.NONE.and(new EditedFiles(paths, Set.of())));

    assertThat(fields.json()).hasSizeLessThan(64 << 10);
    EditedFiles stored = Objects.requireNonNull(fields.get(EditedFiles.FIELD));
    assertThat(stored.of("/srv/site/7/index").hasAdded("new")).isTrue();
    assertThat(stored.of("/srv/other").isEmpty()).isTrue();
    FileEdit settings = stored.of("/etc/app.conf");
    assertThat(settings.hasAdded("Root no")).isTrue();
    assertThat(settings.hasRemoved("Root yes")).isTrue();
    assertThat(settings.hasAdded("Port 1")).isFalse();
  }
}
