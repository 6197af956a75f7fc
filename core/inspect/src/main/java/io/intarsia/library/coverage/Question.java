package io.intarsia.library.coverage;

/** What an answer about the files at a path depends on. */
public enum Question {
  /** The file itself, or the entries of the directory. */
  ENTRIES,
  /** The names and attributes of all files below the path. */
  TREE,
  /** The contents of those files too. */
  CONTENTS
}
