package io.intarsia.remote.protocol;

import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveService;
import io.intarsia.remote.account.AccountService;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds an {@link Operation}: by its name on the server, and by its method on the client. A client
 * examines only the interfaces that it calls.
 */
public final class Operations {
  private Operations() {}

  /** The server's tables, which are built on first use. */
  private static final class Served {
    static final Map<Class<?>, Method> ACCESSORS = new HashMap<>();
    static final Map<String, Operation> BY_NAME = new TreeMap<>();

    static {
      for (Method method : LibraryServices.class.getDeclaredMethods()) {
        if (returnsService(method)) {
          ACCESSORS.put(method.getReturnType(), method);
        }
      }
      List<Class<?>> services = new ArrayList<>(ACCESSORS.keySet());
      services.addAll(
          List.of(Library.class, LibraryServices.class, LiveService.class, AccountService.class));
      for (Class<?> service : services) {
        for (Method method : service.getDeclaredMethods()) {
          Operation operation = of(method);
          if (operation != null && BY_NAME.put(operation.name(), operation) != null) {
            throw new IllegalStateException("two operations are named " + operation.name());
          }
        }
      }
    }
  }

  public static Collection<Operation> all() {
    return Collections.unmodifiableCollection(Served.BY_NAME.values());
  }

  public static @Nullable Operation named(String name) {
    return Served.BY_NAME.get(name);
  }

  public static @Nullable Operation of(Method method) {
    return ServiceClass.of(method.getDeclaringClass()).operation(method);
  }

  /** Whether this is a method of {@link LibraryServices} that leads to further operations. */
  public static boolean returnsService(Method method) {
    return method.getDeclaringClass() == LibraryServices.class
        && Modifier.isAbstract(method.getModifiers())
        && method.getReturnType().isInterface()
        && ServiceClass.of(method.getReturnType()).hasOperations();
  }

  /** The library's implementation of a service that it leads to, or else the library itself. */
  public static Object serviceOf(LibraryServices library, Class<?> service) throws IOException {
    Method accessor = Served.ACCESSORS.get(service);
    return accessor == null ? library : Objects.requireNonNull(invoke(accessor, library));
  }

  /** Calls a method by reflection, and throws what it throws. */
  public static @Nullable Object invoke(
      Method method, @Nullable Object target, @Nullable Object... arguments) throws IOException {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case IOException io -> throw io;
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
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
