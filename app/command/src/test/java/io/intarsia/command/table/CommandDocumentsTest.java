package io.intarsia.command.table;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.command.ServerContext;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandDocumentsTest {

  /** The command reports this in its exit status, which an HTTP client does not see. */
  @Test
  void failsIfAnArchiveOmitsDamagedFiles() {
    LibraryServices damaged =
        (LibraryServices)
            Proxy.newProxyInstance(
                LibraryServices.class.getClassLoader(),
                new Class<?>[] {LibraryServices.class, Coverage.class},
                (proxy, method, _) ->
                    switch (method.getName()) {
                      case "coverage" -> proxy;
                      case "extractTar" ->
                          new ExtractResult(List.of(), 0, List.of(new byte[] {'/', 'a'}), 0);
                      case "expand", "damages", "ofPath" -> List.of();
                      default -> null;
                    });
    assertThatThrownBy(() ->
            CommandDocuments.write(
                new ServerContext(damaged, null, null),
                List.of("extract", "--", "web@1:/", "-"),
                OutputStream.nullOutputStream()))
        .hasMessageContaining("damaged files were omitted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"clone -- web /srv/vm.raw", "commit -- /srv/vm.raw web"})
  void rejectsPathsOnTheServer(String command) {
    LibraryServices unused =
        (LibraryServices)
            Proxy.newProxyInstance(
                LibraryServices.class.getClassLoader(),
                new Class<?>[] {LibraryServices.class},
                (_, method, _) -> {
                  throw new AssertionError(method);
                });
    assertThatThrownBy(() ->
            CommandDocuments.write(
                new ServerContext(unused, null, null),
                List.of(command.split(" ")),
                OutputStream.nullOutputStream()))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("'/srv/vm.raw'");
  }
}
