package io.intarsia.remote.protocol;

import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The {@link Remote} annotations in the class file of an interface. Thread-safe. */
final class ServiceClass {
  private static final Map<Class<?>, ServiceClass> CACHE = new ConcurrentHashMap<>();

  private final List<MethodModel> methods;
  private final Map<Method, Operation> found = new HashMap<>();

  private ServiceClass(Class<?> service) {
    String file = "/" + service.getName().replace('.', '/') + ".class";
    try (InputStream in = Objects.requireNonNull(service.getResourceAsStream(file), file)) {
      methods = ClassFile.of().parse(in.readAllBytes()).methods();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ServiceClass of(Class<?> service) {
    return CACHE.computeIfAbsent(service, ServiceClass::new);
  }

  synchronized boolean hasOperations() {
    return methods.stream().anyMatch(method -> annotation(method) != null);
  }

  /** Returns null if the method is not annotated. */
  synchronized @Nullable Operation operation(Method method) {
    return found.computeIfAbsent(method, this::find);
  }

  private @Nullable Operation find(Method method) {
    String descriptor =
        MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .toMethodDescriptorString();
    for (MethodModel each : methods) {
      if (each.methodName().equalsString(method.getName())
          && each.methodType().equalsString(descriptor)) {
        Annotation remote = annotation(each);
        return remote == null ? null : declaredBy(remote, method);
      }
    }
    return null;
  }

  private static @Nullable Annotation annotation(MethodModel method) {
    for (var attribute : method.findAttributes(Attributes.runtimeInvisibleAnnotations())) {
      for (Annotation annotation : attribute.annotations()) {
        if (annotation.className().equalsString(Remote.class.descriptorString())) {
          return annotation;
        }
      }
    }
    return null;
  }

  private static Operation declaredBy(Annotation remote, Method method) {
    Map<String, AnnotationValue> values = new HashMap<>();
    for (AnnotationElement element : remote.elements()) {
      values.put(element.name().stringValue(), element.value());
    }
    if (values.get("name") instanceof AnnotationValue.OfString name
        && values.get("needs") instanceof AnnotationValue.OfEnum needs) {
      return new Operation(
          method,
          name.stringValue(),
          Permission.valueOf(needs.constantName().stringValue()),
          values.get("positional") instanceof AnnotationValue.OfInt count ? count.intValue() : 0);
    }
    throw new IllegalStateException("incomplete annotation on " + method);
  }
}
