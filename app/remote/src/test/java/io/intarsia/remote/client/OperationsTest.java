package io.intarsia.remote.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Operations;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every library method either runs on the server, uses the client's files, or is not available
 * remotely.
 */
class OperationsTest {
  /** Methods that need direct access to the store. */
  private static final Set<String> LOCAL_ONLY =
      Set.of(
          "directory",
          "liveRecords",
          "openTrees",
          "scan",
          "searchPaths", // only for the server's web UI
          "searchVersions",
          "changeSettings",
          "repair",
          "heal",
          "rebuildIndex",
          "rebuildCatalog",
          "keys",
          "addKey",
          "removeKey",
          "rotateKey",
          "reencrypt",
          "close");

  /** Their other overloads are remote operations. */
  private static final Set<String> LOCAL_ONLY_SIGNATURES =
      Set.of(
          "checkIn(ChangedDisk,CheckInRequest,Progress)",
          "openDisk(String,int)",
          "scan(List,ContentScanner,Path,ScanVisitor,Progress)");

  private static final Set<Class<?>> WIRE_TYPES =
      Set.of(
          String.class,
          byte[].class,
          boolean.class,
          Boolean.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          double.class,
          Double.class,
          LocalDate.class,
          Instant.class,
          ImageReference.class,
          ProvenanceNode.class,
          Path.class); // always null in requests

  @Test
  void everyMethodIsRemoteOrDeclaredLocal() {
    Set<String> unclassified = new TreeSet<>();
    for (Class<?> service : Operations.all().stream().map(Operation::service).distinct().toList()) {
      for (Method method : service.getDeclaredMethods()) {
        boolean isClassified =
            method.isSynthetic()
                || !Modifier.isAbstract(method.getModifiers())
                || Operations.returnsService(method)
                || Operations.of(method) != null
                || LOCAL_ONLY.contains(method.getName())
                || LOCAL_ONLY_SIGNATURES.contains(signature(method))
                || Arrays.stream(LocalFileOperations.class.getDeclaredMethods())
                    .anyMatch(own -> signature(own).equals(signature(method)));
        if (!isClassified) {
          unclassified.add(signature(method));
        }
      }
    }
    assertThat(unclassified).as("annotate them with @Remote, or list them here").isEmpty();
  }

  private static String signature(Method method) {
    return method.getName()
        + "("
        + String.join(",", Stream.of(method.getParameterTypes()).map(Class::getSimpleName).toList())
        + ")";
  }

  @Test
  void operationsUseOnlySerializableTypes() {
    for (Operation operation : Operations.all()) {
      Set<Type> seen = new HashSet<>();
      if (!operation.opensDisk()) {
        assertSerializable(operation.method().getGenericReturnType(), operation.name(), seen);
      }
      for (Operation.Parameter parameter : operation.parameters()) {
        if (parameter.role() == Operation.Role.VALUE) {
          assertSerializable(parameter.type(), operation.name(), seen);
        }
      }
    }
  }

  private static void assertSerializable(Type type, String where, Set<Type> seen) {
    if (!seen.add(type) || type == void.class) {
      return;
    }
    if (type instanceof ParameterizedType generic) {
      assertThat(generic.getRawType()).as(where).isIn(List.class, Set.class, Map.class);
      for (Type argument : generic.getActualTypeArguments()) {
        assertSerializable(argument, where, seen);
      }
      return;
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isRecord() && !WIRE_TYPES.contains(plain)) {
      for (RecordComponent component : plain.getRecordComponents()) {
        assertSerializable(component.getGenericType(), where + " > " + component, seen);
      }
    } else if (!plain.isEnum()) {
      assertThat(WIRE_TYPES).as(where).contains(plain);
    }
  }
}
