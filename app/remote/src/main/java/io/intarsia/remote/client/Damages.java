package io.intarsia.remote.client;

import io.intarsia.remote.protocol.MetDamage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Store damage that the server reported working around during calls. */
final class Damages {
  private final Set<String> met = new LinkedHashSet<>();

  synchronized void add(MetDamage damage) {
    met.addAll(damage.messages());
  }

  synchronized List<String> all() {
    return List.copyOf(met);
  }
}
