package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreSettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the backups and pushes that would be refused for dropping encryption. It needs no key. */
record EncryptionCheck(Intarsia program, NightlySettings job) {
  private enum Kind {
    ENCRYPTED,
    ACCEPTS_DECRYPTED,
    PLAIN
  }

  /**
   * Null if there is no problem.
   *
   * @param virsh null if libvirt is unavailable
   */
  @Nullable String problem(@Nullable Virsh virsh) throws IOException {
    Kind store = kind(job.isSet(Key.STORE) ? job.get(Key.STORE) : program.stores().name());
    if (store == Kind.ENCRYPTED) {
      for (String destination : job.destinations(Key.PUSH)) {
        if (kind(destination) == Kind.PLAIN) {
          return "the nightly job cannot push to %s, which is not encrypted"
              .formatted(Passwords.hidden(job.withoutSecrets(destination)));
        }
      }
    } else if (store == Kind.PLAIN && virsh != null) {
      List<String> vms = new ArrayList<>();
      for (Vm vm : job.included(Vm.all(virsh))) {
        if (!BackupForecast.of(virsh, vm, job.of(vm).excludedDisks()).encrypted().isEmpty()) {
          vms.add(vm.name());
        }
      }
      if (!vms.isEmpty()) {
        return "the encrypted disks of %s cannot be backed up to a plain store"
            .formatted(String.join(", ", vms));
      }
    }
    return null;
  }

  private Kind kind(String address) throws IOException {
    ServerAddress server = ServerAddress.parse(address);
    if (server != null) {
      try (LibraryServices library = program.stores().open(server)) {
        BackupRecords backups = library.backups();
        return backups.isEncrypted() ? Kind.ENCRYPTED : plain(backups.acceptsEncryptedSources());
      }
    }
    StoreBackend location = program.stores().place(Path.of(address));
    if (!location.exists()) {
      return Kind.PLAIN;
    }
    StoreHeader header = Store.header(location);
    return header.isEncrypted()
        ? Kind.ENCRYPTED
        : plain(StoreSettingsFile.read(location.blobs(), header).acceptsDecrypted());
  }

  private static Kind plain(boolean acceptsDecrypted) {
    return acceptsDecrypted ? Kind.ACCEPTS_DECRYPTED : Kind.PLAIN;
  }
}
