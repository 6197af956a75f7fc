package io.intarsia.library;

import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.KeyManagement;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.ReencryptResult;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.util.List;

/** The part of {@link LocalLibrary} that manages encryption. */
interface LocalKeys extends LocalPart {
  @Override
  default boolean isEncrypted() throws IOException {
    return Store.header(workspaces().location()).isEncrypted();
  }

  @Override
  default int checkKey() throws IOException {
    return workspaces().checkKey();
  }

  @Override
  default void openKeys() throws IOException {
    workspaces().call(Workspace::keys);
  }

  @Override
  default List<KeyInfo> keys() throws IOException {
    return asAdministrator().call(workspace -> new KeyManagement(workspace).list());
  }

  @Override
  default int addKey(Secret secret) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> new KeyManagement(workspace).change(keys -> keys.add(secret)));
  }

  @Override
  default void removeKey(int id) throws IOException {
    asAdministrator()
        .runAlone(workspace -> {
          new KeyManagement(workspace)
              .change(keys -> {
                keys.remove(id);
                return id;
              });
        });
  }

  @Override
  default int removeKeyAndRotate(int id) throws IOException {
    return asAdministrator().callAlone(workspace -> new KeyManagement(workspace).rotateWithout(id));
  }

  @Override
  default int rotateKey() throws IOException {
    return asAdministrator().callAlone(workspace -> new KeyManagement(workspace).rotate());
  }

  @Override
  default int resumeRotation() throws IOException {
    return asAdministrator().callAlone(workspace -> new KeyManagement(workspace).resumeRotation());
  }

  @Override
  default List<String> mirrorsBefore(int dataKey) throws IOException {
    return asAdministrator().call(workspace -> new MirrorStatuses(workspace).before(dataKey));
  }

  @Override
  default ReencryptResult reencrypt(Progress progress) throws IOException {
    return asAdministrator()
        .callAlone(workspace -> {
          try (Position position = new Position(progress, "re-encrypting")) {
            KeyManagement management = new KeyManagement(workspace);
            management.resumeRotation();
            ReencryptResult result = management.change(keys -> keys.reencrypt(position));
            readCache().discard(_ -> true); // older keys could open its files
            return result;
          }
        });
  }
}
