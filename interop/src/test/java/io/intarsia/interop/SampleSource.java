package io.intarsia.interop;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Runs a parameterized test with a {@link Sample} of its cases, which are variants of one claim.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(SampleSource.Provider.class)
@interface SampleSource {
  /** The size of the sample. */
  int count();

  /** All cases. A {@code |} separates the arguments of a case. */
  String[] value();

  final class Provider extends AnnotationBasedArgumentsProvider<SampleSource> {
    @Override
    protected Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context, SampleSource source) {
      return Sample.of(source.count(), List.of(source.value())).stream()
          .map(row -> Arguments.of((Object[]) row.split(" *\\| *", -1)));
    }
  }
}
