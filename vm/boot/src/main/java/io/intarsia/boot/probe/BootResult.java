package io.intarsia.boot.probe;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.reference.ImageReference;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of a boot test.
 *
 * @param image with its version number
 * @param outcome unknown if the guest gave no signal in time, or cannot be tested
 * @param reason a human-readable phrase, such as {@code login prompt}; never text from the guest
 * @param hostFault why the host may have caused whatever went wrong, even a failed service in a
 *     test that has passed; null if the result is the version's own
 * @param consoleLog the start and the end of the serial console, up to a MiB, without control
 *     characters
 * @param screenshot the final screen as a PNG file; null if there is none
 * @param testOutput the first 64 KiB and the last 192 KiB that the test command printed, without
 *     control characters
 */
public record BootResult(
    ImageReference image,
    Outcome outcome,
    String reason,
    @Nullable String hostFault,
    Duration duration,
    String consoleLog,
    byte @Nullable [] screenshot,
    FailedServices failedServices,
    String testOutput) {

  BootResult withReason(String other) {
    return new BootResult(
        image,
        outcome,
        other,
        hostFault,
        duration,
        consoleLog,
        screenshot,
        failedServices,
        testOutput);
  }

  /** What the store records of this result. */
  public VersionStatus.Boot summary() {
    var result =
        switch (outcome) {
          case PASSED -> VersionStatus.Boot.Result.PASSED;
          case FAILED -> VersionStatus.Boot.Result.FAILED;
          case UNKNOWN -> VersionStatus.Boot.Result.UNKNOWN;
        };
    return new VersionStatus.Boot(
        result, reason, failedServices.complete(), failedServices.names(), null);
  }
}
