package io.intarsia.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names are durable when {@link Names#sync} returns. */
@Tag("disk")
class DurableNamesTest {
  @TempDir private Path temporary;

  /** SQLite syncs its journal on commit, but only if the commit writes to it. */
  @Test
  void syncWritesToTheJournal() throws IOException {
    try (Names names = Names.create(temporary.resolve("names.db"), "i", 0, 0)) {
      Tree.NewNode file = new Tree.NewNode(Node.FILE | 0644, 0, 0, 0, 0, null);
      new Tree(names).create(Names.TOP, new byte[] {'a'}, file);
      Path journal = temporary.resolve("names.db-wal");
      long before = Files.size(journal);
      names.sync();
      assertThat(Files.size(journal)).isGreaterThan(before);
    }
  }
}
