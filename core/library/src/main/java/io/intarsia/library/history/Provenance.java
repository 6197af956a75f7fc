package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.workspace.VersionFinder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the derivation tree of a version. */
public final class Provenance {
  /** A tree with so many versions is read in one query for all versions. */
  private static final int MANY = 1000;

  private Provenance() {}

  /** The tree that holds a version, from its oldest ancestor down. */
  public static ProvenanceNode tree(ImageRights rights, Catalog catalog, VersionFinder.Found asked)
      throws IOException {
    Version oldest = asked.version();
    while (oldest.derivedFrom() != null) {
      Version parent = catalog.version(oldest.derivedFrom());
      if (parent == null) {
        break;
      }
      oldest = parent;
    }
    return tree(rights, catalog, oldest, asked.version().id());
  }

  /** Builds children before parents, without recursion: a chain may have thousands of versions. */
  private static ProvenanceNode tree(
      ImageRights rights, Catalog catalog, Version root, VersionId asked) throws IOException {
    List<Version> order = new ArrayList<>();
    Map<VersionId, List<Version>> children = new HashMap<>();
    ArrayDeque<Version> todo = new ArrayDeque<>();
    todo.push(root);
    while (!todo.isEmpty()) {
      Version version = todo.pop();
      order.add(version);
      if (order.size() < MANY) {
        children.put(version.id(), catalog.children(version.id()));
      } else if (order.size() == MANY) {
        addDescendants(catalog, version, todo, children);
      }
      children.getOrDefault(version.id(), List.of()).forEach(todo::push);
    }
    ImagesById images = new ImagesById(catalog);
    Map<VersionId, ProvenanceNode> nodes = new HashMap<>();
    for (Version version : order.reversed()) {
      List<ProvenanceNode> derived = new ArrayList<>();
      for (Version child : children.getOrDefault(version.id(), List.of())) {
        ProvenanceNode node = nodes.remove(child.id());
        if (node != null) {
          derived.add(node);
        }
      }
      Image image = images.get(version.id().imageId());
      if (image != null && rights.mayRead(image)) {
        nodes.put(version.id(), node(image, version, asked, derived));
      } else if (!derived.isEmpty()) {
        nodes.put(version.id(), hidden(derived));
      }
    }
    ProvenanceNode tree = nodes.get(root.id());
    if (tree == null) {
      throw new IllegalStateException("the tree does not contain its root");
    }
    return tree;
  }

  /** Finds the children of a version, of those that wait, and of all that come from them. */
  private static void addDescendants(
      Catalog catalog,
      Version version,
      ArrayDeque<Version> waiting,
      Map<VersionId, List<Version>> children)
      throws IOException {
    Map<VersionId, List<Version>> found = new HashMap<>();
    found.put(version.id(), new ArrayList<>());
    waiting.forEach(each -> found.put(each.id(), new ArrayList<>()));
    catalog.eachVersion(each -> {
      List<Version> siblings = each.derivedFrom() == null ? null : found.get(each.derivedFrom());
      if (siblings != null) {
        siblings.add(each);
        found.put(each.id(), new ArrayList<>());
      }
    });
    children.putAll(found);
  }

  /** Consecutive hidden versions are merged, so that their number is not revealed. */
  private static ProvenanceNode hidden(List<ProvenanceNode> derived) {
    List<ProvenanceNode> visible = new ArrayList<>();
    for (ProvenanceNode node : derived) {
      visible.addAll(node.isVisible() ? List.of(node) : node.derived());
    }
    return new ProvenanceNode(ProvenanceNode.NOT_VISIBLE, 0, "", false, false, visible);
  }

  private static ProvenanceNode node(
      Image image, Version version, VersionId asked, List<ProvenanceNode> derived) {
    return new ProvenanceNode(
        image.name(),
        (int) version.id().number(),
        VersionLists.time(version.created()),
        !version.present(),
        version.id().equals(asked),
        derived);
  }
}
