package io.intarsia.server.upload;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The uploads in the service files of a store. */
record UploadRecords(ServiceFiles files) {
  private static final String FOLDER = "uploads/";

  List<StoredUpload> all() throws IOException {
    List<StoredUpload> all = new ArrayList<>();
    for (String name : files.list(FOLDER)) {
      StoredUpload upload = get(name.substring(FOLDER.length()));
      if (upload != null) {
        all.add(upload);
      }
    }
    return all;
  }

  @Nullable StoredUpload get(String id) throws IOException {
    String text = id.matches("[0-9a-f]{32}") ? files.read(FOLDER + id) : null;
    return text == null ? null : JsonText.read(text, StoredUpload.class);
  }

  void put(StoredUpload upload) throws IOException {
    String text = JsonText.of(upload);
    files.change(FOLDER + upload.id(), _ -> text);
  }

  void remove(String id) throws IOException {
    files.change(FOLDER + id, _ -> null);
  }
}
