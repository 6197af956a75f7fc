package io.intarsia.maintain.rebase;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path that both the image and its base changed, and differently.
 *
 * @param records in a file of records the keys of those that are meant, else empty
 * @param winner what decided for another file than the image's; null while that stays
 */
record Clash(String path, Set<String> records, Conflict.@Nullable Resolution winner) {}
