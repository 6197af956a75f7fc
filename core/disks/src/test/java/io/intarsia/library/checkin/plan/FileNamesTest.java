package io.intarsia.library.checkin.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FileNamesTest {
  private static byte[] name(String name) {
    return name.getBytes(StandardCharsets.UTF_8);
  }

  private static int fuzzyHash(String name) {
    return FileNames.fuzzyHash(name(name));
  }

  @Test
  void namesThatDifferInDigitsShareAFuzzyHash() {
    assertThat(fuzzyHash("vmlinuz-6.1.0-9-cloud")).isEqualTo(fuzzyHash("vmlinuz-6.1.0-41-cloud"));
    assertThat(fuzzyHash("libssl.so.3")).isEqualTo(fuzzyHash("libssl.so.10"));
    assertThat(fuzzyHash("libssl.so.3")).isNotEqualTo(fuzzyHash("libssl.so"));
    assertThat(fuzzyHash("libssl.so.3")).isNotEqualTo(fuzzyHash("libcrypt.so.3"));
    assertThat(fuzzyHash("libssl.so.3")).isNotEqualTo(fuzzyHash("libssl.so.3.1"));
  }

  @Test
  void contentsAndDirectoriesKeepTheirNames() {
    FileNames names = new FileNames();
    int root = names.addDirectory(FileNames.NONE, new byte[0]);
    int last = root;
    for (int i = 0; i < 1000; i++) {
      last = names.addDirectory(last, name("d" + i));
      names.addContent(last, name("f" + i));
    }
    assertThat(names.directoryOf(5000)).isEqualTo(FileNames.NONE);
    assertThat(names.hashOf(999)).isEqualTo(FileNames.hash(name("f999")));
    assertThat(names.fuzzyHashOf(999)).isEqualTo(fuzzyHash("f1"));
    assertThat(names.directoryHash(names.directoryOf(999))).isEqualTo(FileNames.hash(name("d999")));
    assertThat(names.directoryFuzzyHash(last)).isEqualTo(fuzzyHash("d4"));
    int depth = 0;
    for (int at = last; at != root; at = names.parent(at)) {
      depth++;
    }
    assertThat(depth).isEqualTo(1000);
    names.truncate(4);
    assertThat(names.directoryOf(4)).isEqualTo(FileNames.NONE);
  }
}
