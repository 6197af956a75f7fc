package io.intarsia.library.bootmenu;

import io.intarsia.library.error.LibraryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the ways that a script can run. The script is run repeatedly, and each run gets
 * another combination of answers to the questions that the disks cannot answer.
 */
final class Branches {
  /** For all runs together, roughly in characters processed. */
  private static final long MAX_WORK = 20_000_000;

  static final int STEP_WORK = 10;
  private static final int MAX_QUOTED = 40;

  private final List<Answer> answers = new ArrayList<>();
  private final Map<String, Integer> byQuestion = new HashMap<>();
  private int position;
  private long work;
  private @Nullable String unknown;

  private record Answer(int index, int count) {}

  /** One of the options; the first in the first run. */
  <T> T choose(List<T> options) {
    return options.get(index(options.size()));
  }

  /** Gives the same answer to the same question throughout a run. */
  <T> T choose(String question, List<T> options) {
    return options.get(
        byQuestion.computeIfAbsent(options.size() + question, _ -> index(options.size())));
  }

  boolean either() {
    return index(2) == 0;
  }

  boolean either(String question) {
    return choose(question, List.of(true, false));
  }

  private int index(int count) {
    if (position == answers.size()) {
      answers.add(new Answer(0, count));
    }
    return answers.get(position++).index;
  }

  /** Prepares the next run; false if there is none. */
  boolean next() {
    position = 0;
    byQuestion.clear();
    while (!answers.isEmpty()) {
      Answer last = answers.removeLast();
      if (last.index + 1 < last.count) {
        answers.add(new Answer(last.index + 1, last.count));
        return true;
      }
    }
    return false;
  }

  /** Bounds the time and memory that a script can take. */
  void spend(int characters) throws LibraryException {
    work += STEP_WORK + characters;
    if (work > MAX_WORK) {
      throw new LibraryException("the script is too complex");
    }
  }

  /** Adds work that the next {@link #spend} checks. */
  void charge(int characters) {
    work += characters;
  }

  /** The run continues, but its result is only a guess. */
  void notUnderstood(String what) {
    if (unknown == null) {
      unknown = what;
    }
  }

  @Nullable String unknown() {
    return unknown;
  }

  /** A short, printable form of a word from a menu. */
  static String quote(String word) {
    String start = word.substring(0, Math.min(word.length(), MAX_QUOTED));
    return "'" + start.replaceAll("[^ -~]", "?") + "'";
  }
}
