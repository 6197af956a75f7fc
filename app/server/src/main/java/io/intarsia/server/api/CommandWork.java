package io.intarsia.server.api;

import io.intarsia.command.ServerContext;
import io.intarsia.command.table.CommandDocuments;
import io.intarsia.remote.protocol.RemoteDamageException;
import io.intarsia.server.job.FailedJobException;
import io.intarsia.server.job.JobWork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs commands as jobs, with their JSON documents as results. */
public final class CommandWork {
  private CommandWork() {}

  public static JobWork of(String command) {
    return of(List.of(command, "--"));
  }

  public static JobWork of(List<String> words) {
    return (library, progress) -> document(new ServerContext(library, null, progress), words);
  }

  /** Runs a command and returns its JSON document. */
  static String document(ServerContext context, List<String> words) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      CommandDocuments.write(context, words, out);
    } catch (RemoteDamageException e) {
      if (out.size() > 0) {
        throw new FailedJobException(
            out.toString(StandardCharsets.UTF_8), e); // the document lists the problems
      }
      throw e;
    }
    return out.toString(StandardCharsets.UTF_8);
  }
}
