package io.intarsia.server.start;

import io.intarsia.server.attention.Concern;
import io.intarsia.server.page.Address;
import java.util.List;

/** The concerns of one kind, as the start page shows them. */
public record ConcernGroup(Concern.Kind kind, List<Concern> all) {
  private static final int SHOWN = 3;

  static List<ConcernGroup> of(List<Concern> concerns) {
    return Concern.byKind(concerns).entrySet().stream()
        .map(kind -> new ConcernGroup(kind.getKey(), kind.getValue()))
        .toList();
  }

  public String headline() {
    return kind.headline(all.size());
  }

  /** The concerns shown on the start page. A "1 more" line would save no space. */
  public List<Concern> first() {
    return all.size() <= SHOWN + 1 ? all : all.subList(0, SHOWN);
  }

  /** The page with all of them. */
  public Address address() {
    return kind == Concern.Kind.OUTDATED
        ? Address.of("outdated")
        : Address.of().with("kind", kind.word());
  }
}
