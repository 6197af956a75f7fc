package io.intarsia.library.history;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudFiles;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.release.UnreleasedIndex;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutdatedImagesTest {
  private static final ImagePermissions PERMISSIONS = new ImagePermissions(Principal.ofProcess());

  private static final ObjectSource NO_OBJECTS =
      _ -> {
        throw new AssertionError("the catalog suffices");
      };

  private final Map<Long, Image> images = new TreeMap<>();
  private final Map<VersionId, Version> versions = new LinkedHashMap<>();
  private final List<String> queries = new ArrayList<>();

  @SuppressWarnings("unchecked")
  private final Catalog catalog =
      (Catalog)
          Proxy.newProxyInstance(
              Catalog.class.getClassLoader(),
              new Class<?>[] {Catalog.class},
              (_, method, arguments) -> {
                queries.add(method.getName());
                return switch (method.getName()) {
                  case "images" -> List.copyOf(images.values());
                  case "lateParents" -> Map.of();
                  case "status" -> VersionStatus.NONE;
                  case "image" -> images.get((Long) arguments[0]);
                  case "version" -> versions.get((VersionId) arguments[0]);
                  case "eachVersion" -> {
                    versions.values().forEach((Consumer<Version>) arguments[0]);
                    yield null;
                  }
                  default -> throw new UnsupportedOperationException(method.getName());
                };
              });

  private final ReadableVersions readable =
      new ReadableVersions(
          PERMISSIONS,
          catalog,
          new CloudCatalog(
              new CloudFiles(new ServiceStore(new MemoryBlobs(), ServiceStore.Copies.NONE), false),
              catalog,
              _ -> false),
          new UnreleasedIndex());

  private VersionId add(long image, @Nullable VersionId parent, boolean isDefault) {
    Image old = images.get(image);
    long number = old == null ? 1 : old.versionCount() + 1;
    long chosen = old == null || isDefault ? number : requireNonNull(old.defaultVersion());
    Instant at = Instant.EPOCH;
    images.put(
        image,
        new Image(
            image, "i" + image, "anna.test", at, chosen, false, number, number, ImageDetails.NONE));
    VersionId id = new VersionId(image, number);
    VersionSizes sizes = new VersionSizes(0, number, 0, 0, 0, 0);
    byte[] manifest = Fingerprint.ofWords(image, number, 0, 0).toBytes();
    versions.put(id, new Version(id, manifest, at, null, parent, sizes, "raw", 1, 1, null));
    return id;
  }

  private List<Version> children(VersionId parent) {
    return versions.values().stream().filter(each -> parent.equals(each.derivedFrom())).toList();
  }

  @Test
  void placesEachVersionUnderItsParentInALargeTree() throws IOException {
    Random random = Seeded.random();
    List<VersionId> all = new ArrayList<>(List.of(add(1, null, true)));
    add(500, add(500, null, true), true);
    while (all.size() < 3000) {
      all.add(add(1 + random.nextInt(400), all.get(random.nextInt(all.size())), true));
    }
    var snapshot = new CatalogSnapshot(1, images, List.copyOf(versions.values()), Map.of());
    ProvenanceNode tree = Provenance.tree(readable, snapshot, snapshot.versions().getLast());
    assertThat(assertChildren(tree)).isEqualTo(all.getFirst());
  }

  private VersionId assertChildren(ProvenanceNode node) {
    VersionId id = new VersionId(Long.parseLong(node.image().substring(1)), node.version());
    assertThat(node.derived().stream().map(this::assertChildren))
        .isEqualTo(children(id).stream().map(Version::id).toList());
    return id;
  }

  /**
   * Images are derived from each other in both directions. The reference implementation walks each
   * image's ancestry separately.
   */
  @Test
  void reportsImagesWithASupersededOrWithdrawnAncestor() throws IOException {
    Random random = Seeded.random();
    List<VersionId> all = new ArrayList<>(List.of(add(1, null, true)));
    while (all.size() < 300) {
      VersionId parent = all.get(all.size() - 1 - random.nextInt(Math.min(6, all.size())));
      all.add(add(1 + random.nextInt(20), parent, random.nextInt(3) > 0));
      List<OutdatedImage> expected = new ArrayList<>();
      images.values().forEach(image -> walk(image, expected));
      assertThat(OutdatedImages.of(readable, NO_OBJECTS)).isEqualTo(expected);
    }
  }

  private void walk(Image image, List<OutdatedImage> outdated) {
    Map<Long, VersionId> nearest = new LinkedHashMap<>();
    long own = defaultOf(image.id());
    for (VersionId at = new VersionId(image.id(), own);
        at != null;
        at = requireNonNull(versions.get(at)).derivedFrom()) {
      nearest.putIfAbsent(at.imageId(), at);
    }
    List<VersionId> bases = nearest.values().stream().skip(1).toList();
    if (bases.stream().anyMatch(each -> each.number() != defaultOf(each.imageId()))) {
      VersionId parent = bases.getFirst();
      String name = "i" + parent.imageId();
      long newest = defaultOf(parent.imageId());
      outdated.add(
          new OutdatedImage(
              image.name(),
              (int) own,
              name + "@" + parent.number(),
              name + "@" + newest,
              newest == parent.number() ? name : null,
              bases.stream()
                  .filter(each -> each.number() > defaultOf(each.imageId()))
                  .map(each -> "i" + each.imageId() + "@" + each.number())
                  .findFirst()
                  .orElse(null)));
    }
  }

  private long defaultOf(long image) {
    return requireNonNull(requireNonNull(images.get(image)).defaultVersion());
  }

  @Test
  void readsALongBaseHistoryOnlyOnce() throws IOException {
    VersionId base = null;
    for (int i = 0; i < 100; i++) {
      base = add(1, base, true);
    }
    for (int image = 2; image < 100; image++) {
      add(image, base, true);
    }
    assertThat(OutdatedImages.of(readable, NO_OBJECTS)).isEmpty();
    assertThat(queries).containsExactly("images", "eachVersion", "lateParents");

    VersionFinder.Found newest =
        new VersionFinder.Found(requireNonNull(images.get(1L)), requireNonNull(versions.get(base)));
    assertThat(Lineage.of(readable, newest)).hasSize(99);
    assertThat(queries).containsOnlyOnce("image");
  }
}
