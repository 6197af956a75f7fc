package io.intarsia.server.api;

import io.intarsia.command.ServerContext;
import io.intarsia.command.table.CommandDocuments;
import io.intarsia.command.table.CommandHelp;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.CommandType.Cost;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.JobWork;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;

/** Responds with the document that a command prints with {@code --json}, or starts a job for it. */
record CommandEndpoint(CommandTemplate command) implements Endpoint {
  private static final String BYTES = "application/octet-stream";
  private static final String UPLOAD = "upload";

  @Override
  public void answer(ApiRequest request) throws IOException {
    Map<String, List<String>> query = new LinkedHashMap<>(request.query());
    String upload = command.type() == CommandType.CHECKIN ? request.query(UPLOAD) : null;
    if (upload != null) {
      query.remove(UPLOAD);
    }
    List<String> words = command.fill(request.parts(), query);
    if (upload != null || isJob(request)) {
      request.enter(false, (library, user) -> start(request, library, user, words, upload));
      return;
    }
    request.answer().type(isBytes() ? BYTES : "application/json");
    request.enter(
        command.type().cost != Cost.CHEAP,
        (library, _) -> {
          if (isBytes()) {
            ByteEndpoints.beginArchive(request, library);
          }
          CommandDocuments.write(
              new ServerContext(library, GivenImage.ofStream(request.body()), null),
              words,
              request.answer());
        });
  }

  private boolean isBytes() {
    return command.type() == CommandType.EXTRACT;
  }

  /** A check-in of the request body is never a job, because the body ends with the request. */
  private boolean isJob(ApiRequest request) {
    String prefer = request.header("Prefer");
    return command.type().cost == Cost.MAINTENANCE
        || (command.type().cost == Cost.MAY_BE_JOB
            && command.type() != CommandType.CHECKIN
            && prefer != null
            && prefer.contains("respond-async"));
  }

  private void start(
      ApiRequest request,
      LocalServices library,
      Principal user,
      List<String> words,
      @Nullable String upload)
      throws IOException {
    if (command.type().cost == Cost.MAINTENANCE) {
      new ImagePermissions(user).requireAdministrator();
    }
    ApiServices services = request.services();
    if (upload != null) {
      services.uploads().requireComplete(user, upload);
    } else if (request.parts().containsKey("image")) {
      library.image(request.part("image")); // other users' jobs would reveal that the image exists
    }
    String object = request.part(request.parts().containsKey("live") ? "live" : "image");
    JobWork work =
        (userLibrary, progress) -> {
          GivenImage image = upload == null ? null : services.uploads().open(user, upload);
          String document =
              CommandWork.document(new ServerContext(userLibrary, image, progress), words);
          if (upload != null) {
            services.uploads().delete(user, upload);
          }
          return document;
        };
    Job job = services.jobs().start(user, command.name(), object, upload, work);
    request.response().setStatus(202);
    request
        .response()
        .getHeaders()
        .put(HttpHeader.LOCATION, ServerUrl.path("/api/jobs/" + job.id()));
    JobDocument.send(request, 202, JobDocument.of(job, null));
  }

  @Override
  public Description describe() {
    CommandHelp help = CommandDocuments.help(command.name());
    List<CommandHelp.Option> parameters = new ArrayList<>();
    command.names().forEach(name -> parameters.add(help.option(name)));
    command.options().stream().sorted().forEach(name -> parameters.add(help.option(name)));
    boolean isCheckIn = command.type() == CommandType.CHECKIN;
    if (isCheckIn) {
      parameters.add(
          new CommandHelp.Option(
              UPLOAD,
              "The ID of an upload to check in as a job. The request then has no body.",
              false));
    }
    boolean isJob = command.type().cost == Cost.MAINTENANCE;
    return new Description(
        help.summary(),
        parameters,
        isCheckIn ? "The image file." : null,
        isBytes() ? null : isJob ? "answer.job" : "answer." + documentName(),
        isJob ? 202 : 200,
        command.type().cost == Cost.MAY_BE_JOB);
  }

  /** The document's name in docs/reference/json.md, including any distinguishing word or option. */
  private String documentName() {
    StringBuilder name = new StringBuilder(command.name());
    for (String word : command.template().subList(1, command.template().size())) {
      if (word.matches("[a-z]+")) {
        name.append('-').append(word);
      } else if (word.startsWith("--") && !word.equals("--all")) {
        name.append(word.substring(1).replaceFirst("=.*", ""));
      }
    }
    return name.toString();
  }
}
