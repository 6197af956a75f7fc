package io.intarsia.live;

import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecords;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Injects one failure into a library, either just before or just after one of its calls. */
final class DyingLibrary {
  private int remaining;

  /**
   * @param crashPoint where to fail: 0 is before the first call, 1 after it, 2 before the second,
   *     and so on
   */
  DyingLibrary(int crashPoint) {
    this.remaining = crashPoint;
  }

  boolean hasDied() {
    return remaining < 0;
  }

  Library of(Library library) {
    return wrap(LibraryServices.class, LibraryServices.of(library));
  }

  private <T> T wrap(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(target, method, arguments)));
  }

  private Object call(Object target, Method method, Object[] arguments) throws Throwable {
    boolean canFail = method.getExceptionTypes().length > 0 && !method.getName().equals("close");
    if (canFail && remaining-- == 0) {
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
    if (canFail && remaining-- == 0) {
      if (result instanceof AutoCloseable opened) {
        opened.close();
      }
      throw new IOException("died after " + method.getName());
    }
    return result;
  }
}
