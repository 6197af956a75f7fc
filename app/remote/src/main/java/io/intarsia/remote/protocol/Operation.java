package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call that another process may make.
 *
 * @param name in the address
 * @param service the interface that has the method
 */
public record Operation(String name, Class<?> service, Method method) {
  /** The header of requests and responses that has the version of what is said. */
  public static final String PROTOCOL_HEADER = "Intarsia-Protocol";

  /** Changes when an older side would misunderstand a newer one. */
  public static final String PROTOCOL = "1";

  /** The kind of the message with the arguments, which a request begins with. */
  public static final String CALL = "call";

  /** The kind of the last message, with what the method returns. */
  public static final String RESULT = "result";

  /** The kind of a message with one of many results. */
  public static final String ITEM = "item";

  /** The kind of a message with the damage that a call met and did without. */
  public static final String DAMAGES = "damages";

  /** The kind of a message that a piece of work begins: its name and its bytes. */
  public static final String BEGIN = "begin";

  /** The kind of a message that so many bytes more are done. */
  public static final String ADVANCE = "advance";

  /** The kind of a message that a piece of work is done. */
  public static final String END = "end";

  static Operation of(Class<?> service, String name, String method, Class<?>... parameters) {
    try {
      return new Operation(name, service, service.getMethod(method, parameters));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What the method takes, in order. */
  public List<Parameter> parameters() {
    Class<?>[] classes = method.getParameterTypes();
    Type[] types = method.getGenericParameterTypes();
    List<Parameter> parameters = new ArrayList<>();
    for (int i = 0; i < classes.length; i++) {
      boolean mayBeNull =
          method.getAnnotatedParameterTypes()[i].isAnnotationPresent(Nullable.class);
      parameters.add(new Parameter(Role.of(classes[i]), types[i], mayBeNull));
    }
    return parameters;
  }

  /** The types of the parameters that are sent with the request. */
  public Type[] sentTypes() {
    return parameters().stream()
        .filter(parameter -> parameter.role == Role.VALUE)
        .map(Parameter::type)
        .toArray(Type[]::new);
  }

  /** Whether the result is a disk, which lives as long as the connection. */
  public boolean opensDisk() {
    return method.getReturnType() == ByteSource.class;
  }

  /** Whether it may take long, and much memory. */
  public boolean isLong() {
    return has(Role.PROGRESS);
  }

  /** Whether the server asks for more while it works, so that the request has no end before. */
  public boolean isConversation() {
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

  /** A parameter. */
  public record Parameter(Role role, Type type, boolean mayBeNull) {}

  /** What a parameter is for. */
  public enum Role {
    /** It is sent with the request. */
    VALUE,
    /** It receives the progress of the work. */
    PROGRESS,
    /** It takes bytes. */
    OUTPUT,
    /** It has bytes, which are sent with the request. */
    INPUT,
    /** It takes results one by one: an interface of one method. */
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
