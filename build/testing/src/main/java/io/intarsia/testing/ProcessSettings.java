package io.intarsia.testing;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** The settings of a test JVM that neither its options nor a properties file can express. */
public final class ProcessSettings implements LauncherSessionListener {
  static {
    // Tests compare the modes of the files that they create.
    setUmask(0022);
  }

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (Boolean.getBoolean("intarsia.long")) {
      System.getProperties().putIfAbsent(Watchdog.TIMEOUT, "12h");
    }
  }

  private static void setUmask(int mask) {
    Linker linker = Linker.nativeLinker();
    try {
      linker
          .downcallHandle(
              linker.defaultLookup().findOrThrow("umask"), FunctionDescriptor.ofVoid(JAVA_INT))
          .invokeExact(mask);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
