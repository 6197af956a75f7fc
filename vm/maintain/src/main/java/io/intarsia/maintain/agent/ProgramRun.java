package io.intarsia.maintain.agent;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a program: the host's side of {@code programs.py}. */
final class ProgramRun {
  private static final int OUTPUT = -1;
  private static final int ERRORS = -2;
  private static final int WANTS_INPUT = -3;
  private static final int ALIVE = -4;
  private static final int MAX_CHUNK_BYTES = 64 << 10;
  private static final int MAX_STATUS = 255;

  /** Lets the program's own timeout come first. */
  private static final Duration MARGIN = Duration.ofHours(1);

  private final Conversation conversation;
  private final Program program;
  private final long startNanos = System.nanoTime();
  private boolean wantsInput;

  /** Why the program is being killed. Its remaining output is discarded. */
  private @Nullable IOException failure;

  ProgramRun(Conversation conversation, Program program) {
    this.conversation = conversation;
    this.program = program;
  }

  int run(@Nullable Confinement confinement) throws IOException {
    conversation.begin(program.timeout().plus(MARGIN));
    try {
      conversation.send(request(confinement));
      while (true) {
        Reply message = conversation.poll();
        long kind = message == null ? ALIVE : message.number();
        if (message != null && kind >= 0) {
          return result(kind, message);
        } else if (kind < ALIVE) {
          throw conversation.invalid(null);
        } else if (failure == null) {
          relayOrKill(kind, message);
        }
      }
    } finally {
      conversation.end();
    }
  }

  private List<Object> request(@Nullable Confinement confinement) throws LibraryException {
    List<Object> request = new ArrayList<>();
    if (confinement == null) {
      request.addAll(List.of("run", ""));
    } else {
      request.addAll(List.of("run_confined", "", confinement.root(), confinement.network()));
      request.addAll(List.of(confinement.scripts(), confinement.hostName()));
      request.add(confinement.kernelOptions());
      request.addAll(List.of(words(confinement.devices().stream()), confinement.mayLabel()));
      request.add(confinement.memory());
    }
    request.add(words(program.arguments().stream()));
    request.add(
        words(program.variables().entrySet().stream().map(e -> e.getKey() + "=" + e.getValue())));
    Program.Terminal terminal = program.streams().terminal();
    request.addAll(List.of(terminal.streams(), terminal.rows(), terminal.columns()));
    if (confinement != null) {
      for (Confinement.Mount mount : confinement.binds()) {
        for (Confinement.BoundFile file : mount.files()) {
          request.addAll(List.of(mount.path(), file.name(), file.mode(), file.content()));
        }
      }
    }
    return request;
  }

  private static String words(Stream<String> words) throws LibraryException {
    List<String> all = words.toList();
    if (all.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
      throw new LibraryException("an argument of a program in the image contains a zero byte");
    }
    return RawText.encode(all.stream().map(word -> word + "\0").collect(Collectors.joining()));
  }

  private int result(long error, Reply message) throws IOException {
    if (failure != null) {
      throw failure;
    } else if (error > SystemCallException.MAX_NUMBER) {
      throw conversation.invalid(null);
    } else if (error != 0) {
      String name = RawText.encode(program.arguments().getFirst());
      throw new SystemCallException("cannot run " + name, (int) error);
    }
    return message.number(MAX_STATUS);
  }

  private void relayOrKill(long kind, @Nullable Reply message) throws IOException {
    try {
      relay(kind, message);
    } catch (IOException e) {
      failure = e;
      conversation.hurry();
      conversation.send(List.of("kill", ""));
    }
  }

  private void relay(long kind, @Nullable Reply message) throws IOException {
    if (conversation.isInterrupted()) {
      throw new InterruptedIOException("interrupted while running a command in the image");
    } else if (System.nanoTime() - startNanos >= program.timeout().toNanos()) {
      throw new LibraryException(
          "a program in the image did not finish within %d seconds; the image was not changed"
              .formatted(program.timeout().toSeconds()));
    } else if (message != null && kind == OUTPUT) {
      program.streams().output(message.bytes(MAX_CHUNK_BYTES));
    } else if (message != null && kind == ERRORS) {
      program.streams().errors(message.bytes(MAX_CHUNK_BYTES));
    }
    wantsInput |= kind == WANTS_INPUT;
    byte[] input = wantsInput ? program.streams().nextInput() : null;
    if (input != null) {
      wantsInput = false;
      conversation.send(List.of("input", "", input));
    }
  }
}
