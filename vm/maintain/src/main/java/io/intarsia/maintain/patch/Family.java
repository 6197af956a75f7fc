package io.intarsia.maintain.patch;

import io.intarsia.library.Library;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The ancestry of the images that the user can read, by their default versions. */
public final class Family {
  private final Library library;
  private final Map<String, ImageSummary> images = new HashMap<>();
  private final Map<String, List<String>> ancestors = new ConcurrentHashMap<>();

  public Family(Library library) throws IOException {
    this.library = library;
    library.list().forEach(image -> images.put(image.name(), image));
  }

  /** The other images that an image is derived from, nearest first. */
  public List<String> ancestors(String image) throws IOException {
    List<String> found = ancestors.get(image);
    if (found == null) {
      found =
          library.ancestors(new ImageReference(image, null)).stream()
              .map(Ancestor::image)
              .filter(name -> !name.equals(image) && images.containsKey(name))
              .distinct()
              .toList();
      ancestors.put(image, found);
    }
    return found;
  }

  /** Puts parents before their children, and otherwise keeps the order. */
  List<String> parentsFirst(List<String> names) throws IOException {
    List<String> order = new ArrayList<>();
    Set<String> waiting = new HashSet<>(names);
    for (String name : names) {
      place(name, waiting, order);
    }
    return order;
  }

  private void place(String name, Set<String> waiting, List<String> order) throws IOException {
    if (waiting.remove(name)) {
      for (String ancestor : ancestors(name).reversed()) {
        place(ancestor, waiting, order);
      }
      order.add(name);
    }
  }

  /** The default version when the run began. */
  ImageReference start(String image) {
    ImageSummary summary = images.get(image);
    return new ImageReference(image, summary == null ? null : summary.defaultVersion());
  }
}
