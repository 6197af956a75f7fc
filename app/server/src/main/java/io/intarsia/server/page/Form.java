package io.intarsia.server.page;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.server.FormFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a request has submitted, and why they were rejected. The templates in {@code
 * jte/form} show them again, with the message at its field.
 *
 * <p>Beside each field except a password, those templates put a hidden one with its initial value.
 * That tells the user's changes from those that others have made since the page was loaded.
 */
public final class Form {
  /** Begins the name of the hidden field that holds an initial value. */
  public static final String INITIAL = "initial.";

  private static final int MAX_FIELDS = 200;
  private static final int MAX_BYTES = 1 << 18;

  private final Map<String, String> fields = new LinkedHashMap<>();
  private final Set<String> shown = new HashSet<>();
  private @Nullable String failedField;
  private @Nullable String error;

  /** Adds the fields of a URL-encoded request body. */
  void read(Request request) throws MalformedMessageException {
    try {
      FormFields.getFields(request, MAX_FIELDS, MAX_BYTES)
          .forEach(field -> fields.put(field.getName(), field.getValue()));
    } catch (RuntimeException e) {
      throw new MalformedMessageException("cannot read the form: " + e.getMessage());
    }
  }

  void add(Map<String, String> more) {
    fields.putAll(more);
  }

  /** A trimmed field; "" if it is absent. */
  public String text(String name) {
    return normalize(fields.getOrDefault(name, ""));
  }

  /** Unlike other text, a password may begin or end with a space. */
  public String password(String name) {
    return fields.getOrDefault(name, "");
  }

  public boolean isChecked(String name) {
    return !text(name).isEmpty();
  }

  /** The value that the field had when its page was loaded, if the request says so. */
  public String initial(String name, String otherwise) {
    return normalize(fields.getOrDefault(INITIAL + name, Shown.text(otherwise)));
  }

  /**
   * The value to save: the user's if they changed the field, and otherwise the current one.
   *
   * @throws LibraryException if someone else has changed it too; submitting again overwrites that
   */
  public String merged(String name, String current) throws LibraryException {
    String initial = initial(name, current);
    String now = normalize(Shown.text(current));
    if (text(name).equals(initial) || text(name).equals(now)) {
      return current;
    }
    if (!now.equals(initial)) {
      fields.put(INITIAL + name, now);
      throw invalid(
          name,
          "since you loaded the page, this was %s; submit the form again to overwrite that change"
              .formatted(now.isEmpty() ? "cleared" : "changed to '" + now + "'"));
    }
    return text(name);
  }

  /** The same for a checkbox, where two changes cannot conflict. */
  public boolean merged(String name, boolean current) {
    boolean initial = !initial(name, current ? "yes" : "").isEmpty();
    return isChecked(name) == initial ? current : isChecked(name);
  }

  /** Runs a step whose failure is to be shown at a field. */
  public void at(String name, IoAction step) throws IOException {
    parse(
        name,
        () -> {
          step.run();
          return name;
        });
  }

  /** Like {@link #at}, for a step that has a result. */
  public <T> T parse(String name, IoSupplier<T> step) throws IOException {
    try {
      return step.get();
    } catch (IOException e) {
      failedField = failedField == null ? name : failedField;
      throw e;
    }
  }

  /** The exception to throw for a message that is to be shown at a field. */
  public LibraryException invalid(String name, String message) {
    failedField = name;
    return new LibraryException(message);
  }

  void reject(Failure failure, Response response) {
    reject(failure.message());
    response.setStatus(failure.kind().status());
  }

  void reject(String message) {
    error = message;
  }

  /** Why the form was rejected; null if it was not. */
  public @Nullable String error() {
    return error;
  }

  /** The error, if it belongs to this field. */
  public @Nullable String error(String name) {
    return name.equals(failedField) ? error : null;
  }

  /** The value for a template to put into a field: the user's input, if it was submitted. */
  public String show(String name, String otherwise) {
    shown.add(name);
    return fields.containsKey(name) || fields.containsKey(INITIAL + name) ? text(name) : otherwise;
  }

  /** The input for which the page has had no field, as when its image has been removed. */
  public Map<String, String> leftOver() {
    Map<String, String> input = new LinkedHashMap<>();
    for (String name : fields.keySet()) {
      String text = text(name);
      boolean isChanged = fields.containsKey(INITIAL + name) && !text.equals(initial(name, ""));
      if (isChanged && !text.isEmpty() && !shown.contains(name)) {
        input.put(name, text);
      }
    }
    return input;
  }

  private static String normalize(String text) {
    return text.replace("\r\n", "\n").strip();
  }
}
