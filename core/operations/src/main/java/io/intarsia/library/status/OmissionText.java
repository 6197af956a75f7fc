package io.intarsia.library.status;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Explains what {@code patch} has not updated, and what the user can do about it. */
public final class OmissionText {
  private static final int MAX_OPTIONS = 3;

  private OmissionText() {}

  /** One clause for each reason, followed by what accepts the gaps. */
  public static String of(List<Omission> omissions) {
    Map<String, List<Omission>> groups = new LinkedHashMap<>();
    omissions.forEach(
        each -> groups.computeIfAbsent(each.reason(""), _ -> new ArrayList<>()).add(each));
    List<String> clauses = new ArrayList<>();
    for (List<Omission> group : groups.values()) {
      clauses.add(
          group.getFirst().reason(ShortList.of(group.stream().map(Omission::name).toList())));
    }
    List<String> options = Omission.gaps("", omissions).stream().map(Gap::acceptance).toList();
    if (!options.isEmpty()) {
      clauses.add(
          "to accept this, use "
              + String.join(" ", options.subList(0, Math.min(options.size(), MAX_OPTIONS)))
              + (options.size() > MAX_OPTIONS ? " and so on" : ""));
    }
    return String.join("; ", clauses);
  }
}
