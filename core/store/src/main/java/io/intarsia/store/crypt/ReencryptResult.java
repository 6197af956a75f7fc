package io.intarsia.store.crypt;

import java.util.List;

/**
 * The result of re-encrypting a store.
 *
 * @param dataKey the epoch of the current data key, from 1
 * @param bytes plaintext bytes rewritten
 * @param damaged unreadable files, which remain encrypted with their old keys
 */
public record ReencryptResult(int dataKey, long bytes, List<String> damaged) {}
