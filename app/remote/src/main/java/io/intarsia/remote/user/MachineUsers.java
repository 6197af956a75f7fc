package io.intarsia.remote.user;

import io.intarsia.library.Library;
import java.io.IOException;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** The users of the machine that has a store. */
public final class MachineUsers {
  private MachineUsers() {}

  public static boolean has(Library library, String name) throws IOException {
    try {
      library
          .directory()
          .getFileSystem()
          .getUserPrincipalLookupService()
          .lookupPrincipalByName(name);
      return true;
    } catch (UserPrincipalNotFoundException e) {
      return false;
    }
  }
}
