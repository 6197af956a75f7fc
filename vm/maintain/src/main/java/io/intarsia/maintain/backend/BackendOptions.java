package io.intarsia.maintain.backend;

import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.maintain.bind.BindSource;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How images are opened, and what their programs get.
 *
 * @param kind the user's choice; null for the default
 * @param variables those that the user has named
 * @param temporary a host directory with space for packages and their lists
 * @param choices is told which back end opens an image
 * @param warnings is told of problems with the host
 */
public record BackendOptions(
    @Nullable BackendKind kind,
    NetworkAccess network,
    Map<String, String> variables,
    BindSource binds,
    Path temporary,
    Consumer<String> choices,
    Consumer<String> warnings) {}
