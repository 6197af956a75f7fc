package io.intarsia.library.scan;

import java.util.List;

/**
 * What a scan has looked at.
 *
 * @param contents distinct contents of the files
 * @param scanned those of them that the scanner did not know yet
 * @param scannedBytes how long these are
 * @param notes what was not scanned, with the reason, for people
 */
public record ScanResult(long contents, long scanned, long scannedBytes, List<String> notes) {
  public ScanResult {
    notes = List.copyOf(notes);
  }
}
