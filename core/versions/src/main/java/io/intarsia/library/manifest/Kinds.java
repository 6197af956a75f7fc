package io.intarsia.library.manifest;

/** Kinds of objects, see docs/internals/formats/manifests.md. Append only. */
public final class Kinds {
  public static final char IMAGE = 'I';
  public static final char DISK = 'K';
  public static final char BLOCK_MAP_NODE = 'M';
  public static final char BLOCK_MAP_SEGMENT = 'B';
  public static final char CONTENT = 'C';
  public static final char CONTENT_PART = 'P';
  public static final char FILE_SYSTEM = 'F';
  public static final char DIRECTORY = 'D';
  public static final char DIRECTORY_SPLIT = 'E';
  public static final char HARD_LINKS = 'H';
  public static final char FILE_RECIPE = 'R';
  public static final char FILE_PIECES = 'Q';

  private Kinds() {}

  /**
   * Whether objects of a kind may have attributes, in which two copies of one object can differ.
   */
  public static boolean mayHaveAttributes(byte kind) {
    return kind == CONTENT || kind == IMAGE;
  }
}
