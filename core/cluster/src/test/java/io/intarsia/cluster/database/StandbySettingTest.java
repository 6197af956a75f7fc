package io.intarsia.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbySettingTest {
  @ParameterizedTest
  @CsvSource({
    "'', false, false",
    "'', true, true",
    "*, true, true",
    "'ANY 1 (db2, pg_receivewal)', true, true",
    "db2, true, false",
    "'FIRST 1 (db2, db3)', false, false"
  })
  void onlyNamedStandbysProtectFlushedWrites(String names, boolean isReplicated, boolean isUnsafe) {
    assertThat(StandbySetting.problem(names, isReplicated) != null).isEqualTo(isUnsafe);
  }
}
