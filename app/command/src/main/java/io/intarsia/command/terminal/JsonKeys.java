package io.intarsia.command.terminal;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The keys of a record's JSON object, which are its components in order. */
public final class JsonKeys {
  private static final Map<Class<?>, List<Component>> CACHE = new ConcurrentHashMap<>();

  /** Fields are read instead of accessors, whose method handles take longer to create. */
  private record Component(String key, boolean isInlined, Field field) {}

  private JsonKeys() {}

  /** A component such as {@code isDefault} has the key {@code default}. */
  public static String key(RecordComponent component) {
    JsonKey given = component.getAnnotation(JsonKey.class);
    if (given != null) {
      return given.value();
    }
    String name = component.getName();
    return name.length() > 2 && name.startsWith("is") && Character.isUpperCase(name.charAt(2))
        ? Character.toLowerCase(name.charAt(2)) + name.substring(3)
        : name;
  }

  /** A record in a component such as {@code fileKeys} adds its keys to the enclosing object. */
  public static boolean isInlined(RecordComponent component) {
    Class<?> type = component.getType();
    return component.getName().endsWith("Keys") && (type.isRecord() || type == Optional.class);
  }

  /** For a key that is missing instead of being an empty list. */
  public static <T> Optional<List<T>> unlessEmpty(List<T> list) {
    return list.isEmpty() ? Optional.empty() : Optional.of(list);
  }

  static List<Map.Entry<String, @Nullable Object>> of(Record record) {
    List<Map.Entry<String, @Nullable Object>> members = new ArrayList<>();
    try {
      for (Component each : components(record.getClass())) {
        Object value = each.field.get(record);
        if (!each.isInlined) {
          members.add(new SimpleImmutableEntry<String, @Nullable Object>(each.key, value));
        } else if ((value instanceof Optional<?> optional ? optional.orElse(null) : value)
            instanceof Record inlined) {
          members.addAll(of(inlined));
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    return members;
  }

  private static List<Component> components(Class<?> type) throws NoSuchFieldException {
    List<Component> all = CACHE.get(type);
    if (all == null) {
      all = new ArrayList<>();
      for (RecordComponent each : type.getRecordComponents()) {
        Field field = type.getDeclaredField(each.getName());
        field.setAccessible(true);
        all.add(new Component(key(each), isInlined(each), field));
      }
      CACHE.put(type, all);
    }
    return all;
  }
}
