package io.intarsia.examples;

import io.intarsia.library.Gaps;
import io.intarsia.library.Libraries;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds Intarsia's types that public signatures lead to, starting from {@link Libraries}. */
final class ApiTypes {
  private final Map<Class<?>, Object> found = new LinkedHashMap<>();

  private ApiTypes() {}

  /** Each type, with a member or subtype that exposes it. */
  static Map<Class<?>, Object> all() {
    ApiTypes types = new ApiTypes();
    types.add(Libraries.class, "the entry point");
    types.add(Gaps.class, "the entry point for gaps");
    return types.found;
  }

  private void add(@Nullable Type type, Object user) {
    switch (type) {
      case Class<?> array when array.isArray() -> add(array.getComponentType(), user);
      case Class<?> plain when plain.getName().startsWith("io.intarsia.") -> {
        if (found.putIfAbsent(plain, user) == null) {
          addSignatures(plain);
        }
      }
      case ParameterizedType generic -> {
        add(generic.getRawType(), user);
        addAll(generic.getActualTypeArguments(), user);
      }
      case GenericArrayType array -> add(array.getGenericComponentType(), user);
      case WildcardType wildcard -> {
        addAll(wildcard.getUpperBounds(), user);
        addAll(wildcard.getLowerBounds(), user);
      }
      case null, default -> {}
    }
  }

  private void addSignatures(Class<?> type) {
    add(type.getGenericSuperclass(), type);
    addAll(type.getGenericInterfaces(), type);
    Stream.of(type.getConstructors()).forEach(this::addParameters);
    for (Method method : type.getMethods()) {
      add(method.getGenericReturnType(), method);
      addParameters(method);
    }
    for (Field field : type.getFields()) {
      add(field.getGenericType(), field);
    }
  }

  private void addParameters(Executable member) {
    addAll(member.getGenericParameterTypes(), member);
    addAll(member.getGenericExceptionTypes(), member);
  }

  private void addAll(Type[] types, Object user) {
    Stream.of(types).forEach(type -> add(type, user));
  }
}
