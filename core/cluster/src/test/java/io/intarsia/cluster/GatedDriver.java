package io.intarsia.cluster;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A JDBC driver that shows each statement and commit to a test, which may refuse it. */
public final class GatedDriver extends org.postgresql.Driver implements AutoCloseable {
  private final String url = "jdbc:gated:" + UUID.randomUUID();
  private final String database;
  public volatile Predicate<String> gate = _ -> true;

  /** Sees each statement that was executed, and may drop its reply. */
  public volatile Predicate<String> replies = _ -> true;

  public GatedDriver(String database) throws SQLException {
    this.database = database;
    DriverManager.registerDriver(this);
  }

  public String url() {
    return url;
  }

  @Override
  public boolean acceptsURL(String wanted) {
    return url.equals(wanted);
  }

  @Override
  public @Nullable Connection connect(String wanted, @Nullable Properties properties)
      throws SQLException {
    if (!acceptsURL(wanted)) {
      return null;
    }
    Connection connection = super.connect(database, properties);
    return proxy(
        Connection.class,
        (_, method, arguments) -> {
          String event = "SQL " + (arguments == null ? "commit" : arguments[0]);
          if (method.getName().matches("prepareStatement|commit") && !gate.test(event)) {
            throw new SQLException("refused by the test", "P0001");
          }
          Object result = invoke(connection, method, arguments);
          return result instanceof PreparedStatement statement ? gated(statement, event) : result;
        });
  }

  private PreparedStatement gated(PreparedStatement statement, String event) {
    return proxy(
        PreparedStatement.class,
        (_, method, arguments) -> {
          Object result = invoke(statement, method, arguments);
          if (method.getName().startsWith("execute") && !replies.test(event)) {
            throw new SQLException("the test has dropped the reply", "08006");
          }
          return result;
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    ClassLoader loader = GatedDriver.class.getClassLoader();
    return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
  }

  private static @Nullable Object invoke(
      @Nullable Object target, Method method, Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  @Override
  public void close() throws SQLException {
    DriverManager.deregisterDriver(this);
  }
}
