package io.intarsia.library.live;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Clusters contain such entries, so these bytes must never be changed. The stores of {@code
 * StoreFormatsTest} cannot have any, because a database that is restored from a dump drops them.
 */
class JournalBatchTest {
  @ParameterizedTest
  @CsvSource({
    "1, 010c0080040301616263802080400040680349306a8ee0",
    "100, 01b6020128b52ffd603600a50000688004ac02016162638020804000010026aa8e0b49929627990cd310"
  })
  void readsThePlainAndCompressedEntriesOfFormat18(int repeats, String hex) throws IOException {
    List<String> extents = new ArrayList<>();
    JournalBatch.decode(
        JournalBatch.name(7, 2, 1),
        HexFormat.of().parseHex(hex),
        StoreKeys.none(),
        1 << 20,
        (offset, length, data) ->
            extents.add(
                offset + " " + (data == null ? length + " zeros" : new String(data, US_ASCII))));
    assertThat(extents).containsExactly("512 " + "abc".repeat(repeats), "4096 8192 zeros");
  }
}
