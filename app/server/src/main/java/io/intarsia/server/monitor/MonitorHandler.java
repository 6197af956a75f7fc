package io.intarsia.server.monitor;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.RefusedException;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.http.ResponseBody;
import io.intarsia.store.error.KeyException;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Serves {@code GET /health}, which is public and succeeds while the store is readable, and {@code
 * GET /metrics}, in Prometheus text format, for administrators.
 */
public final class MonitorHandler extends Handler.Abstract {
  /** Load balancers that were set up for Glance ask these, and may expect its {@code OK}. */
  private static final Set<String> GLANCE_HEALTH = Set.of("/healthcheck", "/image/healthcheck");

  private final LibraryServices library;
  private final RequestGate gate;
  private final BucketHealth bucket;
  private final PrometheusRegistry registry;

  /**
   * @param library with administrator permissions
   */
  public MonitorHandler(LibraryServices library, RequestGate gate, Metrics metrics) {
    this.library = library;
    this.gate = gate;
    this.bucket = new BucketHealth(() -> LocalServices.of(library).hosts().probeBucket());
    this.registry = metrics.registry();
    StoreMetrics.register(registry, library);
    registry.register(new ImageMetrics(library));
    registry.register(new BackupMetrics(library));
    registry.register(new NodeMetrics(library));
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = request.getHttpURI().getPath();
    boolean isHealth = path.equals("/health") || GLANCE_HEALTH.contains(path);
    boolean isRead = RequestMethod.of(request).equals("GET");
    if (!isRead || (!isHealth && !path.equals("/metrics"))) {
      return false;
    }
    ResponseBody answer = new ResponseBody(response);
    try {
      if (isHealth) {
        bucket.require(); // first, because opening the store would wait for the bucket
        requireKey();
        library.settings();
        answer.type("text/plain");
        answer.write(
            (GLANCE_HEALTH.contains(path) ? "OK" : "ok\n").getBytes(StandardCharsets.US_ASCII));
      } else {
        answer.type(PrometheusTextFormatWriter.CONTENT_TYPE);
        answer.write(metrics(request));
      }
    } catch (IOException | RuntimeException | Error e) {
      answer.fail(gate.failure(request, e));
    }
    callback.succeeded();
    return true;
  }

  /** The error does not reveal where the key comes from. */
  private void requireKey() throws IOException {
    try {
      LocalServices.of(library).checkKey();
    } catch (KeyException e) {
      throw new RefusedException(
          Failure.Kind.BUSY, "the server's key was removed from the store; give it a valid key");
    }
  }

  private byte[] metrics(Request request) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    gate.enter(
        request,
        false,
        (_, user) -> {
          new ImagePermissions(user).requireOverview();
          PrometheusTextFormatWriter.create()
              .write(out, registry.scrape(), EscapingScheme.UNDERSCORE_ESCAPING);
        });
    return out.toByteArray();
  }
}
