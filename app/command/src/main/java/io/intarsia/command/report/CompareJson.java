package io.intarsia.command.report;

import io.intarsia.command.report.ComparisonReport.Source;
import io.intarsia.command.terminal.Elements;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.compare.FileDifference.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// @param added paths only in the second version
/// @param removed only in the first
/// @param addedBytes the added paths that are not valid UTF-8
/// @param removedBytes likewise
public record CompareJson(
    Elements<String> added,
    Elements<String> removed,
    Elements<ModifiedJson> modified,
    Supplier<Optional<Elements<PathJson>>> addedBytes,
    Supplier<Optional<Elements<PathJson>>> removedBytes) {
  public static CompareJson of(Source source) {
    Lists lists = new Lists(source);
    return new CompareJson(
        lists.names(Kind.ADDED),
        lists.names(Kind.REMOVED),
        out ->
            lists.visit(
                Kind.MODIFIED, each -> out.accept(new ModifiedJson(each.path(), each.changed()))),
        () -> lists.rawNames(Kind.ADDED),
        () -> lists.rawNames(Kind.REMOVED));
  }

  public record PathJson(byte[] path) {}

  /// @param changed any of `type`, `content`, `target`, `device`, `mode`, `owner`, `mtime`,
  ///   `xattrs`
  record ModifiedJson(byte[] path, List<String> changed) {}

  /** One comparison serves all lists, unless the later ones are too long to keep in memory. */
  private static final class Lists {
    private static final int MAX_KEPT = 20_000;

    private final Source source;
    private final List<FileDifference> kept = new ArrayList<>();
    private final Set<Kind> withRawNames = EnumSet.noneOf(Kind.class);
    private boolean isCompared;

    Lists(Source source) {
      this.source = source;
    }

    Elements<String> names(Kind kind) {
      return out ->
          visit(
              kind,
              each -> {
                out.accept(new String(each.path(), StandardCharsets.UTF_8));
                if (!JsonOutput.isUtf8(each.path())) {
                  withRawNames.add(kind);
                }
              });
    }

    Optional<Elements<PathJson>> rawNames(Kind kind) {
      Elements<PathJson> names =
          out ->
              visit(
                  kind,
                  each -> {
                    if (!JsonOutput.isUtf8(each.path())) {
                      out.accept(new PathJson(each.path()));
                    }
                  });
      return withRawNames.contains(kind) ? Optional.of(names) : Optional.empty();
    }

    void visit(Kind kind, Consumer<FileDifference> out) throws IOException {
      if (!isCompared) {
        isCompared = true;
        source.visit(
            List.of(EnumSet.allOf(Kind.class)),
            each -> {
              if (each.kind() == kind) {
                out.accept(each);
              }
              if (kept.size() <= MAX_KEPT) {
                kept.add(each);
              }
            });
      } else if (kept.size() <= MAX_KEPT) {
        kept.stream().filter(each -> each.kind() == kind).forEach(out);
      } else {
        source.visit(List.of(Set.of(kind)), out::accept);
      }
    }
  }
}
