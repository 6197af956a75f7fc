package io.intarsia.library.rights;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a service an operation that servers offer. Its types determine how arguments
 * and results are transferred. The annotation is read from the class file, because reflection would
 * generate a proxy class each time a client starts.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Remote {
  /** The name in the URL. */
  String name();

  /**
   * What the implementation requires of the caller. {@code OperationRightsTest} holds it to that.
   */
  Permission needs();

  /**
   * For a method whose only value is a request record: how many of its first components are sent by
   * position. The others are options, which are sent by name. A released number never changes.
   */
  int positional() default 0;
}
