package io.intarsia.server.live;

import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.server.api.CommandWork;
import io.intarsia.server.page.Form;
import io.intarsia.server.page.FormKey;
import io.intarsia.server.page.FormSubmissions;
import io.intarsia.server.page.PageUrl;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The form that creates a live image, from a version or empty. */
final class ClonePage {
  private ClonePage() {}

  static void show(Visit visit) throws IOException {
    new ImagePermissions(visit.user()).requireLiveImages();
    String from = visit.form().error() == null ? visit.value("from") : visit.form("from");
    boolean isValid = !from.isEmpty() && visit.form().error("from") == null;
    VersionDetails version = isValid ? visit.library().show(ImageReference.parse(from)) : null;
    Map<String, Object> values = new HashMap<>();
    values.put("version", version);
    values.put("here", visit.library().hosts().here());
    values.put("key", FormKey.random());
    visit.show("Create a live image", "live/clone.jte", values);
  }

  static void clone(Visit visit) throws IOException {
    String name = visit.form("name");
    List<String> words = words(visit, name);
    FormSubmissions.once(
        visit,
        words,
        () -> {
          requireValid(visit);
          String field = visit.form("size").isEmpty() ? "name" : "size";
          visit.form().at(field, () -> CommandWork.of(words).run(visit.library(), Progress.none()));
          return PageUrl.of("live", name);
        });
  }

  private static void requireValid(Visit visit) throws IOException {
    Form form = visit.form();
    if (!form.text("from").isEmpty()) {
      form.at("from", () -> visit.library().show(ImageReference.parse(form.text("from"))));
    }
    String name = form.text("name");
    form.at("name", () -> ImageReference.checkName(name));
    if (visit.library().liveRecords().list().stream().anyMatch(live -> live.name().equals(name))) {
      throw form.invalid("name", "live image '" + name + "' already exists; choose another name");
    }
  }

  private static List<String> words(Visit visit, String name) throws IOException {
    List<String> words = new ArrayList<>(List.of("clone"));
    for (String option : List.of("size", "disk")) {
      if (!visit.form(option).isEmpty()) {
        words.add("--" + option + "=" + visit.form(option));
      }
    }
    String from = visit.form("from");
    if (from.isEmpty() && visit.form("size").isEmpty()) {
      throw new MalformedMessageException(
          "specify a version; to create an empty disk, specify a size instead");
    }
    words.addAll(from.isEmpty() ? List.of("--empty", "--", name) : List.of("--", from, name));
    return words;
  }
}
