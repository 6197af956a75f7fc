package io.intarsia.library;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The public members of the library, and of all types of ours that they name: one line for each
 * type and member, so that two releases can be compared.
 */
final class ReleasedApi {
  /** Begins the lines of methods that other programs implement. */
  static final String ABSTRACT = "implement ";

  private final Set<String> lines = new TreeSet<>();
  private final Set<Class<?>> seen = new HashSet<>();
  private final Deque<Class<?>> open = new ArrayDeque<>();

  private ReleasedApi() {}

  static Set<String> lines() {
    ReleasedApi api = new ReleasedApi();
    api.name(Libraries.class);
    api.name(Library.class);
    while (!api.open.isEmpty()) {
      api.describe(api.open.remove());
    }
    return api.lines;
  }

  private void describe(Class<?> type) {
    lines.add("type " + type.getName());
    for (Constructor<?> constructor : type.getConstructors()) {
      member(type, "<init>", void.class, constructor);
    }
    for (Method method : type.getMethods()) {
      if (isOurs(method.getDeclaringClass()) && !method.isSynthetic()) {
        member(type, method.getName(), method.getGenericReturnType(), method);
        if (type.isInterface() && Modifier.isAbstract(method.getModifiers())) {
          lines.add(ABSTRACT + signature(type, method.getName(), method));
        }
      }
    }
    for (Field field : type.getFields()) {
      if (isOurs(field.getDeclaringClass())) {
        name(field.getGenericType());
        String kind = field.getType().getName();
        lines.add("field " + type.getName() + "." + field.getName() + " " + kind);
      }
    }
  }

  private void member(Class<?> type, String name, Type result, Executable executable) {
    name(result);
    Arrays.stream(executable.getGenericParameterTypes()).forEach(this::name);
    Arrays.stream(executable.getGenericExceptionTypes()).forEach(this::name);
    Class<?> erased = executable instanceof Method method ? method.getReturnType() : void.class;
    lines.add("call " + signature(type, name, executable) + " " + erased.getName());
  }

  private static String signature(Class<?> type, String name, Executable executable) {
    return Arrays.stream(executable.getParameterTypes())
        .map(Class::getName)
        .collect(Collectors.joining(",", type.getName() + "." + name + "(", ")"));
  }

  /** Describes the types of ours in a signature later. */
  private void name(Type type) {
    switch (type) {
      case Class<?> plain when plain.isArray() -> name(plain.getComponentType());
      case Class<?> plain when isOurs(plain) && seen.add(plain) -> open.add(plain);
      case ParameterizedType generic -> {
        name(generic.getRawType());
        Arrays.stream(generic.getActualTypeArguments()).forEach(this::name);
      }
      case GenericArrayType array -> name(array.getGenericComponentType());
      case WildcardType wildcard -> Arrays.stream(wildcard.getUpperBounds()).forEach(this::name);
      default -> {}
    }
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.intarsia.") && Modifier.isPublic(type.getModifiers());
  }
}
