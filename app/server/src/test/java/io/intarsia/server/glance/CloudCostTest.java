package io.intarsia.server.glance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.cloud.CloudFiles;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of changing an OpenStack image does not depend on how many there are. */
@Tag("slow")
class CloudCostTest {
  private static final String USER = "shop:member";

  @TempDir Path directory = Path.of("");
  private final Map<String, Integer> requests = new ConcurrentHashMap<>();

  @Test
  void aChangeCostsTheSameAmong5000ImagesAsAmong20() throws IOException {
    Map<String, Integer> few = costAmong(20);
    assertThat(few).containsKey("replace");
    assertThat(costAmong(5000)).isEqualTo(few);
  }

  private Map<String, Integer> costAmong(int images) throws IOException {
    Path store = directory.resolve("store" + images);
    Libraries.create(store, 1 << 16).close();
    StoreBackend location = counting(StoreBackend.class, StoreBackend.of(store));
    try (Cloud cloud = new Cloud(Libraries.open(location, KeySource.NONE, Principal.ofProcess()))) {
      String path = "images/" + cloud.image(USER, "{\"name\":\"one\"}", new byte[4096]);
      CloudFiles files = new CloudFiles(ServiceStore.of(location, location.blobs()), true);
      for (int i = 1; i < images; i++) {
        files.save(GlanceImage.create(new UUID(0, i).toString(), "shop"));
      }
      requests.clear();
      assertThat(
              cloud.status(
                  USER, "PATCH", path, "[{\"op\":\"add\",\"path\":\"/a\",\"value\":\"b\"}]"))
          .isEqualTo(200);
      assertThat(cloud.status(USER, "POST", path + "/members", "{\"member\":\"other\"}"))
          .isEqualTo(200);
      assertThat(cloud.status(USER, "DELETE", path, "")).isEqualTo(204);
      return new TreeMap<>(requests);
    }
  }

  /** Counts the calls for the cloud's files and the inventory; a listing counts by its length. */
  private <T> T counting(Class<T> type, T real) {
    return Operations.proxy(
        type,
        (_, method, arguments) -> {
          Object result = null;
          try {
            result = method.invoke(real, arguments);
            return result instanceof BlobStore blobs ? counting(BlobStore.class, blobs) : result;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          } finally {
            if (arguments != null && isCounted(String.valueOf(arguments[0]), method.getName())) {
              requests.merge(
                  method.getName(), result instanceof List<?> all ? all.size() : 1, Integer::sum);
            }
          }
        });
  }

  /** The server's background tasks read other files, and their inventory entries. */
  private static boolean isCounted(String key, String method) {
    return key.contains("glance")
        || key.equals("service/")
        || (key.startsWith("inventory/") && List.of("replace", "list").contains(method));
  }
}
