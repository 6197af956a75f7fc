package io.intarsia.live;

import io.intarsia.library.Library;
import io.intarsia.library.live.LiveRecords;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** A library that fails at one call: half of the times before it does anything, else after it. */
final class DyingLibrary {
  private int left;

  /**
   * @param callsAndHalves moments until it fails: before the first call, after it, before the
   *     second ...
   */
  DyingLibrary(int callsAndHalves) {
    this.left = callsAndHalves;
  }

  boolean hasDied() {
    return left < 0;
  }

  Library of(Library library) {
    return wrap(Library.class, library);
  }

  private <T> T wrap(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(target, method, arguments)));
  }

  private Object call(Object target, Method method, Object[] arguments) throws Throwable {
    boolean counts = method.getExceptionTypes().length > 0 && !method.getName().equals("close");
    if (counts && left-- == 0) {
      throw new IOException("died before " + method.getName());
    }
    Object result;
    try {
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    if (result instanceof LiveRecords records) {
      return wrap(LiveRecords.class, records);
    }
    if (counts && left-- == 0) {
      if (result instanceof AutoCloseable opened) {
        opened.close();
      }
      throw new IOException("died after " + method.getName());
    }
    return result;
  }
}
