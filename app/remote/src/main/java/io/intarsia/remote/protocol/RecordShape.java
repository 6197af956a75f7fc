package io.intarsia.remote.protocol;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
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
    for (int i = 0; i < components.length; i++) {
      out.writeName(components[i].getName());
      Values.write(out, component(value, i));
    }
    out.writeEndObject();
  }

  @Nullable Object component(Record value, int index) {
    try {
      return components[index].getAccessor().invoke(value);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(components[index].toString(), e);
    }
  }

  /**
   * The components from this index on that differ from what a reader assumes if they are missing.
   */
  Map<String, @Nullable Object> given(Record value, int from) {
    Map<String, @Nullable Object> given = new LinkedHashMap<>();
    for (int i = from; i < components.length; i++) {
      Object component = component(value, i);
      if (component != null && !component.equals(Values.missing(type(i)))) {
        given.put(components[i].getName(), component);
      }
    }
    return given;
  }

  /** Reads an object after its opening brace. */
  Object read(JsonParser in, Values reader) throws IOException {
    @Nullable Object[] values = defaults();
    readKeys(in, reader, values);
    return complete(values);
  }

  /** Reads the rest of an array: the first components, and perhaps an object with others. */
  Object readRequest(JsonParser in, int positional) throws IOException {
    @Nullable Object[] values = defaults();
    for (int i = 0; i < positional; i++) {
      values[i] = Values.STRICT.read(in, type(i));
    }
    if (in.nextToken() == JsonToken.START_OBJECT) {
      readKeys(in, Values.STRICT, values);
      in.nextToken();
    }
    if (in.currentToken() != JsonToken.END_ARRAY) {
      throw new MalformedMessageException("protocol error: too many arguments");
    }
    return complete(values);
  }

  private @Nullable Object[] defaults() {
    @Nullable Object[] values = new @Nullable Object[components.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = Values.missing(type(i));
    }
    return values;
  }

  private void readKeys(JsonParser in, Values reader, @Nullable Object[] values)
      throws IOException {
    while (in.nextToken() != JsonToken.END_OBJECT) {
      int i = indexOf(in.currentName());
      if (i >= 0) {
        values[i] = reader.read(in, type(i));
      } else if (reader == Values.STRICT) {
        throw Compatibility.unknownOption(in.currentName());
      } else {
        in.nextToken();
        in.skipChildren();
      }
    }
  }

  private Object complete(@Nullable Object[] values) throws IOException {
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
