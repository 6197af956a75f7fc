package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Intercepts the requests of another session.
 *
 * @param pretended replaces its description of the storage
 */
record FaultySession(RemoteSession real, @Nullable Backend pretended, Fault fault)
    implements RemoteSession {
  @FunctionalInterface
  interface Fault {
    Fault NONE = _ -> null;

    /**
     * @param request the method's name and arguments, separated by spaces
     * @return the result, or null to send the request
     */
    @Nullable Object before(String request) throws IOException;

    static Fault refusing(String pattern, String error) {
      return request -> {
        if (request.matches("(?s)" + pattern)) {
          throw new IOException(error);
        }
        return null;
      };
    }
  }

  @Override
  public Map<String, String> forEach(List<String> items, Pace pace, Progress progress, Task task)
      throws IOException {
    return real.forEach(
        items, pace, progress, (requests, item) -> task.run(intercept(requests), item));
  }

  private Requests intercept(Requests requests) {
    return (Requests)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Requests.class},
            (_, method, arguments) -> {
              List<String> words = Stream.of(arguments).map(String::valueOf).toList();
              Object result = fault.before(method.getName() + " " + String.join(" ", words));
              try {
                return result == null ? method.invoke(requests, arguments) : result;
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  @Override
  public Backend backend() throws IOException {
    return pretended == null ? real.backend() : pretended;
  }

  @Override
  public JsonNode configuration() throws IOException {
    return real.configuration();
  }

  @Override
  public void refresh() throws IOException {
    real.refresh();
  }

  @Override
  public void pause(Duration time) throws IOException {
    fault.before("pause " + time);
  }

  @Override
  public void disconnect() {
    real.disconnect();
  }
}
