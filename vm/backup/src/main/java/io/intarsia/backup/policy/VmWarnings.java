package io.intarsia.backup.policy;

import io.intarsia.library.progress.Progress;
import java.util.List;

/** Collects the warnings about one VM, and shows each under the VM's name. */
record VmWarnings(String vm, Progress shown, List<String> all) implements Progress {
  @Override
  public void begin(String what, long totalBytes) {
    shown.begin(what, totalBytes);
  }

  @Override
  public void advance(long bytes) {
    shown.advance(bytes);
  }

  @Override
  public void end() {
    shown.end();
  }

  @Override
  public void note(String text) {
    all.add(text);
    shown.note(vm + ": " + text);
  }
}
