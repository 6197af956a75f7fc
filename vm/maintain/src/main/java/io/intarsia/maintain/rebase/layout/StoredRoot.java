package io.intarsia.maintain.rebase.layout;

import io.intarsia.library.guest.MountUnits;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.List;

/** Reads the settings for the other mounts from a stored root file system. */
record StoredRoot(SystemFiles files) implements MountUnits.Root {
  @Override
  public List<String> list(String directory) throws IOException {
    return files.children(resolve(directory)).keySet().stream().map(RawText::decode).toList();
  }

  @Override
  public String text(String file) throws IOException {
    return RawText.decode(files.read(resolve(file)));
  }

  private String resolve(String path) throws IOException {
    return files.resolve(RawText.encode(path));
  }
}
