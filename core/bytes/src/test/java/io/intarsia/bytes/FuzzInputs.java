package io.intarsia.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Fails a test class unless each of its fuzz tests replayed an input that was parsed past the
 * header. A fuzz test passes when its parser rejects the input, so missing or outdated inputs would
 * otherwise go unnoticed.
 *
 * <p>The empty input does not count, because Jazzer always supplies it.
 */
public final class FuzzInputs implements InvocationInterceptor, AfterAllCallback {
  /** While fuzzing, Jazzer passes a placeholder for the input, and nothing is replayed. */
  private static final boolean FUZZING = System.getenv("JAZZER_FUZZ") != null;

  private final Set<String> ran = new TreeSet<>();
  private final Set<String> reached = new TreeSet<>();
  private boolean parsed;

  /** Reports whether the parser got past the header of the current input. */
  public void parsed(boolean pastHeader) {
    parsed |= pastHeader;
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context)
      throws Throwable {
    Method test = call.getExecutable();
    if (FUZZING || !test.isAnnotationPresent(FuzzTest.class)) {
      invocation.proceed();
      return;
    }
    ran.add(test.getName());
    boolean empty = isEmpty(call.getArguments().getFirst());
    parsed = false;
    invocation.proceed();
    if (parsed && !empty) {
      reached.add(test.getName());
    }
  }

  private static boolean isEmpty(@Nullable Object input) {
    return (input instanceof byte[] bytes && bytes.length == 0)
        || (input instanceof FuzzedDataProvider data && data.remainingBytes() == 0);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    assertThat(reached).as("fuzz tests with an input that gets past the header").isEqualTo(ran);
  }
}
