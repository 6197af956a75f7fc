package io.intarsia.maintain.agent;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The child process that is an agent, or contains one. Only the end of its output is kept. */
public final class AgentProcess implements Agent.Peer, Closeable {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

  private final String name;
  private final Process process;
  private final BooleanSupplier hasUsedDisks;
  private final LastLines log = new LastLines();
  private final Thread reader;

  /** The process has its standard error redirected to its standard output. */
  public AgentProcess(String name, Process process, BooleanSupplier hasUsedDisks) {
    this.name = name;
    this.process = process;
    this.hasUsedDisks = hasUsedDisks;
    this.reader = Thread.ofPlatform().name("agent-log").daemon().start(this::readLog);
  }

  private void readLog() {
    try {
      process.getInputStream().transferTo(log);
    } catch (IOException e) {
      DebugLog.ignored("cannot read an agent's messages", e);
    }
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public boolean hasUsedDisks() {
    return hasUsedDisks.getAsBoolean();
  }

  @Override
  public String stop() {
    close();
    Waits.untilInterrupted(() -> reader.join(Duration.ofSeconds(1)));
    return log.indented();
  }

  /** Kills the process, and waits for it. */
  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().completeOnTimeout(process, EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
