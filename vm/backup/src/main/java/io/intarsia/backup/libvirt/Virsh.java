package io.intarsia.backup.libvirt;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A connection to libvirt, through one {@code virsh} process per command. Thread-safe.
 *
 * @param uri of the connection: {@code qemu:///system}
 */
public record Virsh(String uri) {
  /** The file name under which a command reads the document of {@link #send}. */
  public static final String DOCUMENT = "/dev/stdin";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int MAX_OUTPUT_BYTES = 16 << 20;

  /** The default connection: {@code LIBVIRT_DEFAULT_URI}, or else {@code qemu:///system}. */
  public static Virsh usual() {
    return new Virsh(System.getenv().getOrDefault("LIBVIRT_DEFAULT_URI", "qemu:///system"));
  }

  /** The command line that starts {@code virsh} on this connection. */
  public List<String> program() {
    return List.of("virsh", "--quiet", "--connect", uri);
  }

  /**
   * Runs a command, and returns what it prints. Each word is one argument, whatever it holds.
   *
   * @throws LibvirtException when libvirt refuses it
   */
  public String run(String... words) throws IOException {
    return send("", words);
  }

  /** The lines that a command prints, without empty ones. */
  public List<String> lines(String... words) throws IOException {
    return run(words).lines().filter(line -> !line.isBlank()).toList();
  }

  /** Runs a command that reads {@link #DOCUMENT}. */
  public String send(String document, String... words) throws IOException {
    List<String> command = new ArrayList<>(program());
    command.addAll(List.of(words));
    return execute(command, document, words[0]);
  }

  /** Whether {@code virsh list --all} lists a VM under a filter such as {@code --autostart}. */
  public boolean lists(String uuid, String filter) throws IOException {
    return run("list", "--all", filter, "--uuid").contains(uuid);
  }

  /**
   * The output of {@code qemu-img info} for a qcow2 image, which may be in use.
   *
   * @throws LibvirtException if the image cannot be opened
   */
  public static Json qcow2Info(String path) throws IOException {
    List<String> command = List.of("qemu-img", "info", "-U", "--output=json", "-f", "qcow2", path);
    return Json.parse(execute(command, "", "qemu-img info"));
  }

  private static String execute(List<String> command, String document, String name)
      throws IOException {
    Process process = start(command);
    try {
      FutureTask<String> out = read(process.getInputStream());
      FutureTask<String> err = read(process.getErrorStream());
      try (OutputStream in = process.getOutputStream()) {
        in.write(document.getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        // It has already exited; its standard error says why.
      }
      if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new LibvirtException(
            "'" + name + "' timed out after " + TIMEOUT.toMinutes() + " minutes");
      }
      if (process.exitValue() != 0) {
        throw new LibvirtException(err.get());
      }
      return out.get().strip();
    } catch (ExecutionException e) {
      throw new IOException("cannot read the output of " + name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Starts {@code virsh}, or a program that runs it. */
  public static Process start(List<String> command) throws LibraryException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C.UTF-8");
    try {
      return builder.start();
    } catch (IOException e) {
      throw new LibraryException(
          "cannot run '"
              + command.getFirst()
              + "'; install the packages libvirt-clients and qemu-utils",
          e);
    }
  }

  private static FutureTask<String> read(InputStream in) {
    FutureTask<String> text =
        new FutureTask<>(() -> new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8));
    Thread.ofPlatform().daemon().start(text);
    return text;
  }
}
