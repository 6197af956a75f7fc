package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table {@code [vm.NAME]} whose name no VM has, or has passed to another VM.
 *
 * @param message the problem or warning that reports it
 * @param renamed the VM whose name it should have; null if it should be removed
 * @param skips whether that VM is skipped once the table has its name
 */
public record StaleTable(
    String name, List<Key> keys, String message, @Nullable Vm renamed, boolean skips) {}
