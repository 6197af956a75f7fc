package io.intarsia.store.crypt;

import java.util.List;

/**
 * What was brought under the present data key.
 *
 * @param dataKey number of that key, from 1
 * @param bytes plain bytes of the files rewritten
 * @param damaged files that could not be read, and stay under their old keys
 */
public record ReencryptResult(int dataKey, long bytes, List<String> damaged) {}
