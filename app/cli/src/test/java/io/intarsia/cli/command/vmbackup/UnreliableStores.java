package io.intarsia.cli.command.vmbackup;

import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Real stores as one host sees them: on that host's clock, and only until its job dies. */
final class UnreliableStores implements Function<Path, StoreBackend> {
  private final AtomicLong accessesLeft = new AtomicLong(Long.MAX_VALUE);
  private volatile Instant now = Instant.EPOCH;

  /** After this many accesses to the stores' files, all fail, including those that clean up. */
  void start(Instant time, long accesses) {
    now = time;
    accessesLeft.set(accesses);
  }

  long accessesLeft() {
    return accessesLeft.get();
  }

  boolean hasDied() {
    return accessesLeft.get() < 0;
  }

  @Override
  public StoreBackend apply(Path directory) {
    return wrap(StoreBackend.class, StoreBackend.of(directory));
  }

  private <T> T wrap(Class<T> type, T real) {
    InvocationHandler handler = (_, method, arguments) -> invoke(real, method, arguments);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** An idle session polls for gc on a timer, so counting these would measure time, not work. */
  private static boolean isPoll(Method method, Object[] arguments) {
    return method.getName().equals("stamp") && arguments[0].equals("condemned");
  }

  private @Nullable Object invoke(Object real, Method method, Object[] arguments) throws Throwable {
    if (real instanceof Coordination && method.getName().equals("now")) {
      return now;
    }
    if (real instanceof BlobStore
        && List.of(method.getExceptionTypes()).contains(IOException.class)
        && accessesLeft.addAndGet(isPoll(method, arguments) ? 0 : -1) < 0) {
      throw new IOException("the job is dead");
    }
    try {
      return switch (method.invoke(real, arguments)) {
        case Coordination coordination -> wrap(Coordination.class, coordination);
        case BlobStore blobs -> wrap(BlobStore.class, blobs);
        case null -> null;
        case Object other -> other;
      };
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
