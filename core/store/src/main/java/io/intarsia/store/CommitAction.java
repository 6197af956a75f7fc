package io.intarsia.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Runs under the commit lock to append version records and update the catalog. */
@FunctionalInterface
public interface CommitAction<T extends @Nullable Object> {
  /**
   * @param records to append to, valid only until this returns
   */
  T run(RecordLog records) throws IOException;
}
