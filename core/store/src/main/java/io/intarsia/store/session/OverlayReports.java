package io.intarsia.store.session;

import io.intarsia.bytes.IoSupplier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * What the hosts of a shared store tell each other about their uncommitted writes. Reports are
 * advisory, and the last one outlives its host. Thread-safe.
 */
public interface OverlayReports {
  /**
   * The overlay of one live image.
   *
   * @param firstLayer its lowest layer, which rises with each commit
   * @param bytes 0 only if it has no uncommitted writes
   * @param age the time since the oldest write that is known
   */
  record Overlay(long live, int firstLayer, long bytes, Duration age, boolean isOpen) {}

  /**
   * An overlay as its host last reported it. Times are by the database's clock.
   *
   * @param silence the time since that report
   */
  record Report(String host, Overlay overlay, Duration silence) {}

  /** Makes each heartbeat of this process report all overlays of this host. */
  void sendWithHeartbeats(IoSupplier<List<Overlay>> all);

  /** Reports some overlays now. It waits only briefly, and ignores failures. */
  void send(IoSupplier<List<Overlay>> some);

  /** The reports on these live images. */
  List<Report> read(List<Long> live) throws IOException;

  /** Deletes the reports on a live image that was discarded. */
  void forget(long live) throws IOException;
}
