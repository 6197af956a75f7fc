package io.intarsia.remote.protocol;

import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The first message of a call: an array of arguments, which may end with an object of options. A
 * server refuses keys that it does not know, at any depth. Components with their default value are
 * therefore left out, so that a call works with every server that knows the options in use.
 */
public final class Request {
  private final Operation operation;
  private final List<@Nullable Object> message = new ArrayList<>();
  private @Nullable String newOption;

  /** Stands in for the request record of an operation that has no options yet. */
  record NoOptions() {}

  /** Takes the arguments whose role is {@link Operation.Role#VALUE}. */
  public Request(Operation operation, List<@Nullable Object> values) {
    this.operation = operation;
    if (operation.positional() == 0) {
      values.forEach(value -> message.add(compact(value)));
      return;
    }
    Record request = (Record) Objects.requireNonNull(values.getFirst());
    RecordShape shape = RecordShape.of(request.getClass());
    for (int i = 0; i < operation.positional(); i++) {
      message.add(compact(shape.component(request, i)));
    }
    Map<String, @Nullable Object> options = options(request, operation.positional());
    if (!options.isEmpty()) {
      message.add(options);
    }
  }

  /** An option in use that servers of protocol version 2 do not know, or null. */
  public @Nullable String newOption() {
    return newOption;
  }

  /** Notes a part of the call outside this message that servers of version 2 cannot take. */
  public void needsVersion3(String option) {
    newOption = option;
  }

  public String path() {
    return Compatibility.path(operation, newOption != null);
  }

  public void send(Wire wire) throws IOException {
    wire.send(Protocol.CALL, message);
  }

  private @Nullable Object compact(@Nullable Object value) {
    if (value instanceof Record record && !(value instanceof ImageReference)) {
      return options(record, 0);
    }
    if (value instanceof Collection<?> elements) {
      return elements.stream().map(this::compact).toList();
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      map.forEach((key, each) -> copy.put(key, compact(each)));
      return copy;
    }
    if (value instanceof Enum<?> constant) {
      use(constant.getDeclaringClass(), constant.name());
    }
    return value;
  }

  private Map<String, @Nullable Object> options(Record record, int from) {
    Map<String, @Nullable Object> options = RecordShape.of(record.getClass()).given(record, from);
    options.replaceAll((name, value) -> {
      if (value instanceof ReleaseRequest
          || (value instanceof TaggedFields fields && fields.areIgnorable())) {
        return value; // a server of version 2 may ignore them
      }
      use(record.getClass(), name);
      return compact(value);
    });
    return options;
  }

  private void use(Class<?> type, String name) {
    if (newOption == null && !Version2.reads(type, name)) {
      newOption = name;
    }
  }

  /** Receives a request, and returns the arguments whose role is {@link Operation.Role#VALUE}. */
  public static @Nullable Object[] read(Wire wire, Operation operation) throws IOException {
    if (!Protocol.CALL.equals(wire.next())) {
      throw new MalformedMessageException("a request must begin with {\"call\":[...]}");
    }
    return wire.parse(in -> read(in, operation));
  }

  private static @Nullable Object[] read(JsonParser in, Operation operation) throws IOException {
    Values.require(in, in.nextToken() == JsonToken.START_ARRAY, List.class);
    Type[] types = operation.sentTypes();
    @Nullable Object[] values = new @Nullable Object[types.length];
    if (operation.positional() > 0) {
      values[0] = RecordShape.of((Class<?>) types[0]).readRequest(in, operation.positional());
    } else {
      for (int i = 0; i < types.length; i++) {
        values[i] = Values.STRICT.read(in, types[i]);
      }
      RecordShape.of(NoOptions.class).readRequest(in, 0);
    }
    if (in.nextToken() != JsonToken.END_OBJECT) {
      throw Compatibility.unknownOption(in.currentName());
    }
    return values;
  }
}
