package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call that a server accepts: a method of a service, and the values of its {@link Remote}
 * annotation.
 */
public record Operation(Method method, String name, Permission needs, int positional) {
  /** The interface that declares the method. */
  public Class<?> service() {
    return method.getDeclaringClass();
  }

  /** Calls the method of a {@link #service}, and returns its result, or null if it has none. */
  public @Nullable Object invoke(Object service, @Nullable Object[] arguments) throws IOException {
    return Operations.invoke(method, service, arguments);
  }

  public boolean mayBeNull(int parameter) {
    return method.getAnnotatedParameterTypes()[parameter].isAnnotationPresent(Nullable.class);
  }

  public List<Parameter> parameters() {
    Class<?>[] classes = method.getParameterTypes();
    Type[] types = method.getGenericParameterTypes();
    List<Parameter> parameters = new ArrayList<>();
    for (int i = 0; i < classes.length; i++) {
      parameters.add(new Parameter(Role.of(classes[i]), types[i]));
    }
    return parameters;
  }

  Type[] sentTypes() {
    return parameters().stream()
        .filter(parameter -> parameter.role == Role.VALUE)
        .map(Parameter::type)
        .toArray(Type[]::new);
  }

  /** Whether the result is a disk, which stays open as long as the call. */
  public boolean opensDisk() {
    return method.getReturnType() == ByteSource.class;
  }

  /** Whether it may need a long time and much memory. */
  public boolean isLong() {
    return has(Role.PROGRESS);
  }

  /**
   * Whether the server requests data from the client during the call, so the request must stay
   * open.
   */
  public boolean isInteractive() {
    return opensDisk() || sendsFiles() || has(Role.MACHINE);
  }

  /** Whether the server reads files of the client, which can be offered only once. */
  public boolean sendsFiles() {
    return has(Role.IMAGE);
  }

  /** Whether bytes follow the arguments. */
  public boolean sendsBytes() {
    return has(Role.INPUT);
  }

  private boolean has(Role role) {
    return parameters().stream().anyMatch(parameter -> parameter.role == role);
  }

  public record Parameter(Role role, Type type) {}

  /** How a parameter is transferred. */
  public enum Role {
    /** Sent with the request. */
    VALUE,
    /** Receives progress messages. */
    PROGRESS,
    /** Receives bytes from the server. */
    OUTPUT,
    /** Supplies bytes that are sent with the request. */
    INPUT,
    /** A single-method interface that receives results one by one. */
    VISITOR,
    /** The server reads its files. */
    IMAGE,
    /** The server reads its disks. */
    MACHINE;

    private static Role of(Class<?> type) {
      if (type == Progress.class) {
        return PROGRESS;
      }
      if (type == OutputStream.class) {
        return OUTPUT;
      }
      if (type == InputStream.class) {
        return INPUT;
      }
      if (type == GivenImage.class) {
        return IMAGE;
      }
      if (type == GivenMachine.class) {
        return MACHINE;
      }
      return type.isInterface() && type.isAnnotationPresent(FunctionalInterface.class)
          ? VISITOR
          : VALUE;
    }
  }
}
