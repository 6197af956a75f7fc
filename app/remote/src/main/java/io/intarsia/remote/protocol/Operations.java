package io.intarsia.remote.protocol;

import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds an {@link Operation}: by its name on the server, and by its method on the client. */
public final class Operations {
  private static final List<Operation> ALL = List.of(Operation.values());

  private Operations() {}

  public static List<Operation> all() {
    return ALL;
  }

  public static @Nullable Operation named(String wireName) {
    for (Operation operation : ALL) {
      if (operation.wireName().equals(wireName)) {
        return operation;
      }
    }
    return null;
  }

  public static @Nullable Operation of(Method method) {
    for (Operation operation : ALL) {
      if (operation.service() == method.getDeclaringClass() && operation.method().equals(method)) {
        return operation;
      }
    }
    return null;
  }

  /**
   * Creates a proxy for a service. All proxies of a service share one class, because generating it
   * is a large part of a remote command's start-up time.
   */
  public static <S> S proxy(Class<S> service, InvocationHandler handler) {
    Class<?>[] interfaces = {service == Library.class ? LibraryServices.class : service};
    return service.cast(
        Proxy.newProxyInstance(Operations.class.getClassLoader(), interfaces, handler));
  }
}
