package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.CommandRuns;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.user.StoredAccounts;
import io.intarsia.remote.user.StoredSessions;
import io.intarsia.remote.user.StoredTokens;
import io.intarsia.server.job.JobRecord;
import io.intarsia.server.notify.Delivery;
import io.intarsia.server.upload.StoredUpload;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the names used in messages and stored files against {@code records.txt}. */
class SentNamesTest {
  private static final List<Class<?>> STORED =
      List.of(
          CommandRuns.class,
          Delivery.class,
          JobRecord.class,
          NotifySettings.class,
          StoredAccounts.class,
          StoredSessions.class,
          StoredTokens.class,
          StoredUpload.class);

  /** Types that are sent although no operation takes or returns them. */
  private static final List<String> AUXILIARY =
      List.of(
          "Extents", "FlatProvenance", "OfferedFiles$Descriptor", "CallWarnings", "SentMachine");

  private final TreeMap<String, String> names = new TreeMap<>();
  private final Set<Class<?>> seen = new HashSet<>();

  private void add(Type type) {
    if (type instanceof ParameterizedType generic) {
      Arrays.stream(generic.getActualTypeArguments()).forEach(this::add);
      return;
    }
    if (!(type instanceof Class<?> plain)
        || !plain.getName().startsWith("io.intarsia.")
        || !seen.add(plain)) {
      return;
    }
    if (plain.isEnum()) {
      put(
          plain,
          Arrays.stream(plain.getEnumConstants())
              .map(constant -> ((Enum<?>) constant).name())
              .collect(Collectors.joining(" ")));
    } else if (plain.isRecord()) {
      RecordComponent[] components = plain.getRecordComponents();
      put(
          plain,
          Arrays.stream(components).map(RecordComponent::getName).collect(Collectors.joining(" ")));
      Arrays.stream(components).map(RecordComponent::getGenericType).forEach(this::add);
    } else if (isVisitor(plain)) {
      for (Method method : plain.getMethods()) {
        Arrays.stream(method.getGenericParameterTypes()).forEach(this::add);
      }
    }
  }

  /** Omits the package, so that a class can be moved. */
  private void put(Class<?> type, String all) {
    String name = type.getName().substring(type.getPackageName().length() + 1);
    assertThat(names.put(name, all)).as("two serialized classes are named " + name).isNull();
  }

  private static boolean isVisitor(Class<?> type) {
    for (Annotation annotation : type.getAnnotations()) {
      if (annotation.annotationType() == FunctionalInterface.class) {
        return true;
      }
    }
    return false;
  }

  @Test
  void keepsSerializedNamesStable() throws Exception {
    for (Operation operation : Operations.all()) {
      names.put(
          "/library/" + operation.wireName(),
          operation.parameters().stream()
              .map(parameter -> parameter.role().name())
              .collect(Collectors.joining(" ")));
      operation.parameters().stream()
          .filter(parameter -> parameter.role() != Operation.Role.MACHINE) // as SentMachine
          .forEach(parameter -> add(parameter.type()));
      add(operation.method().getGenericReturnType());
    }
    STORED.forEach(this::add);
    for (String name : AUXILIARY) {
      add(Class.forName(Operation.class.getPackageName() + "." + name));
    }
    String text =
        names.entrySet().stream()
            .map(entry -> (entry.getKey() + ": " + entry.getValue()).strip() + "\n")
            .collect(Collectors.joining());
    try (InputStream in = SentNamesTest.class.getResourceAsStream("records.txt")) {
      String pinned = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      assertThat(text)
          .as(
              "Record component names are the keys of messages and stored files. Clients, nodes and"
                  + " stores of other releases lose renamed or removed components: add a new one"
                  + " instead, and list it in records.txt")
          .isEqualTo(pinned);
    }
  }
}
