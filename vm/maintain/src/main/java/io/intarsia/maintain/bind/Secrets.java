package io.intarsia.maintain.bind;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What must not escape from bound files.
 *
 * @param inOutput covers all that might be secret, since a false match costs only legibility
 * @param onDisk covers only unmistakable credentials. Packages may well contain other parts of a
 *     bound file, such as a certificate or the line {@code Components: main}
 */
public record Secrets(Mask inOutput, Mask onDisk) {
  private static final int MIN_DISTINCTIVE_BYTES = 8;
  private static final int MIN_KEY_LINE_BYTES = 32;

  /** The first line of OpenSSH's private keys, which is the same in all of a kind. */
  private static final String OPENSSH_HEADER = "b3BlbnNzaC1r";

  /** As in netrc and apt's auth.conf, in settings of the form NAME = VALUE, and in URLs. */
  private static final List<Pattern> PASSWORDS =
      Stream.of(
              "^\\h*(?:(?:machine|login|default)\\h.*\\h)?password\\h+\"?([^\\s\"=:][^\\s\"]*)",
              "(?i)(?:password|passwd|secret|token)[\"']?\\h*[=:]\\h*[\"']?([^\\s\"'$/{][^\\s\"']*)",
              "://[^\\s/:@]*:([^\\s/@$][^\\s/@]*)@")
          .map(Pattern::compile)
          .toList();

  /** Such a word may be a token in a URL, and apt names its lists after their URLs. */
  private static final Pattern LONG_WORD = Pattern.compile("[A-Za-z0-9]{12,}");

  public static Secrets of(List<Bind> binds) {
    Set<String> shown = new HashSet<>();
    Set<String> credentials = new HashSet<>();
    for (Bind bind : binds) {
      bind.files().forEach(file -> collect(file.content(), shown, credentials));
    }
    shown.addAll(credentials);
    shown.removeIf(each -> each.length() < Mask.MIN_BYTES);
    credentials.removeIf(each ->
        each.length() < MIN_DISTINCTIVE_BYTES || each.matches("[A-Za-z]{1,15}|.[a-z]{1,15}\\W"));
    return new Secrets(new Mask(shown), new Mask(credentials));
  }

  private static void collect(String content, Set<String> shown, Set<String> credentials) {
    boolean isOneWord = content.strip().matches("[!-~]+");
    boolean isInKey = false;
    for (String line : content.lines().flatMap(Secrets::pieces).toList()) {
      if (line.startsWith("-----")) {
        isInKey = line.matches("-----BEGIN .*PRIVATE KEY.*");
      } else if (isOneWord
          || (isInKey && line.length() >= MIN_KEY_LINE_BYTES && !line.startsWith(OPENSSH_HEADER))) {
        credentials.add(line);
      }
      if (line.length() >= MIN_DISTINCTIVE_BYTES) {
        shown.add(line);
      }
      for (Pattern pattern : PASSWORDS) {
        pattern
            .matcher(line)
            .results()
            .forEach(each -> (line.startsWith("#") ? shown : credentials).add(each.group(1)));
      }
      LONG_WORD
          .matcher(line)
          .results()
          .map(MatchResult::group)
          .filter(word -> !word.matches("[A-Z]?[a-z]+"))
          .forEach(shown::add);
    }
  }

  private static Stream<String> pieces(String line) {
    String text = line.strip();
    return Stream.iterate(0, at -> at < text.length(), at -> at + Mask.MAX_BYTES)
        .map(at -> text.substring(at, Math.min(text.length(), at + Mask.MAX_BYTES)));
  }
}
