package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.command.CommandRuns;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.remote.protocol.Compatibility;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.user.StoredAccounts;
import io.intarsia.remote.user.StoredSessions;
import io.intarsia.remote.user.StoredTokens;
import io.intarsia.server.job.JobRecord;
import io.intarsia.server.notify.Delivery;
import io.intarsia.server.upload.StoredUpload;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the names which the last release sends and stores, as listed in {@code records.txt},
 * still exist. A new name needs no entry until it is released: {@code -Dintarsia.pin=true} rewrites
 * the list.
 */
class SentNamesTest {
  private static final Path PINNED =
      Path.of("../../app/server/src/test/resources/io/intarsia/server/records.txt");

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
      names.put("/library/" + operation.name(), roles(operation));
      operation.parameters().stream()
          .filter(parameter -> parameter.role() != Operation.Role.MACHINE) // as SentMachine
          .forEach(parameter -> add(parameter.type()));
      add(operation.method().getGenericReturnType());
    }
    STORED.forEach(this::add);
    for (String name : AUXILIARY) {
      add(Class.forName(Operation.class.getPackageName() + "." + name));
    }
    if (Boolean.getBoolean("intarsia.pin")) {
      Files.write(
          PINNED,
          names.entrySet().stream()
              .map(each -> (each.getKey() + ": " + each.getValue()).strip())
              .toList());
    }
    for (String line : Files.readAllLines(PINNED)) {
      String name = line.substring(0, line.indexOf(':'));
      String pinned = line.substring(name.length() + 1).strip();
      if (!name.startsWith("/")) {
        assertThat(names.getOrDefault(name, "").split(" ", -1))
            .as("the keys or constants of %s; other releases lose one that is renamed", name)
            .contains(pinned.split(" ", -1));
      } else if (names.containsKey(name)) {
        assertThat(names.get(name)).as("the arguments of " + name).isEqualTo(pinned);
      } else {
        assertThatThrownBy(() -> Compatibility.accept(name.replace("/library/", "/library/v2/")))
            .as(name)
            .hasMessageEndingWith("upgrade this client");
      }
    }
  }

  /** A request record counts as its positional components. */
  private static String roles(Operation operation) {
    return operation.parameters().stream()
        .map(Operation.Parameter::role)
        .flatMap(role ->
            Collections.nCopies(
                role == Operation.Role.VALUE ? Math.max(1, operation.positional()) : 1, role.name())
                .stream())
        .collect(Collectors.joining(" "));
  }
}
