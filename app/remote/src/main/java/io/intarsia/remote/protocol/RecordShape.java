package io.intarsia.remote.protocol;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The components of a record class, which are the keys of its JSON. */
final class RecordShape {
  private static final Map<Class<?>, RecordShape> CACHE = new ConcurrentHashMap<>();

  private final RecordComponent[] components;
  private final Constructor<?> constructor;

  /** Filled on demand. A thread that misses another's write only repeats the lookup. */
  private final boolean[] isKnownNullable;

  private RecordShape(Class<?> type) {
    components = type.getRecordComponents();
    isKnownNullable = new boolean[components.length];
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = components[i].getType();
    }
    try {
      constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  static RecordShape of(Class<?> type) {
    return CACHE.computeIfAbsent(type, RecordShape::new);
  }

  void write(JsonGenerator out, Record value) throws IOException {
    out.writeStartObject();
    for (RecordComponent component : components) {
      out.writeName(component.getName());
      Values.write(out, component(component, value));
    }
    String flag = Compatibility.flag(value.getClass());
    if (flag != null) {
      out.writeBooleanProperty(flag, true);
    }
    out.writeEndObject();
  }

  private static @Nullable Object component(RecordComponent component, Record value) {
    try {
      return component.getAccessor().invoke(value);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(component.toString(), e);
    }
  }

  /** Reads an object after its opening brace. Unknown keys are skipped. */
  Object read(JsonParser in) throws IOException {
    @Nullable Object[] values = new @Nullable Object[components.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = Values.missing(type(i));
    }
    while (in.nextToken() != JsonToken.END_OBJECT) {
      int i = indexOf(in.currentName());
      if (i < 0) {
        in.nextToken();
        in.skipChildren();
      } else {
        values[i] = Values.read(in, type(i));
      }
    }
    for (int i = 0; i < values.length; i++) {
      if (values[i] == null && !isNullable(i)) {
        throw new MalformedMessageException("missing JSON field '" + components[i].getName() + "'");
      }
    }
    return instantiate(values);
  }

  /** Reflection parses the annotations anew for each call, which takes longer than a record. */
  private boolean isNullable(int component) {
    if (!isKnownNullable[component]) {
      isKnownNullable[component] =
          components[component].getAnnotatedType().isAnnotationPresent(Nullable.class);
    }
    return isKnownNullable[component];
  }

  private Type type(int component) {
    return components[component].getGenericType();
  }

  private int indexOf(String name) {
    for (int i = 0; i < components.length; i++) {
      if (components[i].getName().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private Object instantiate(@Nullable Object[] values) throws IOException {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new MalformedMessageException(
          "invalid " + constructor.getDeclaringClass().getSimpleName() + ": " + e.getCause(), e);
    } catch (InstantiationException | IllegalAccessException e) {
      throw new IllegalStateException(constructor.toString(), e);
    }
  }
}
