package io.intarsia.cli.command.modify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.boot.probe.BootTest;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.agent.Confinement.BoundFile;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.patch.PatchOperations.Setting;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Describes the options of {@code patch} that cannot be saved. Variables and binds may be secrets,
 * so they are hashed with a key that never leaves this host. Losing the key costs one more attempt.
 */
final class PatchSettings {
  private static final String HMAC = "HmacSHA256";
  private static final int KEY_BYTES = 32;

  private final Systems systems;
  private final Duration timeout;
  private final AcceptedGaps accepted;
  private final Path keyFile;
  private byte @Nullable [] key;

  PatchSettings(Systems systems, Duration timeout, AcceptedGaps accepted, Path keyFile) {
    this.systems = systems;
    this.timeout = timeout;
    this.accepted = accepted;
    this.keyFile = keyFile;
  }

  /** Those that differ from their defaults. */
  Map<Setting, String> of(ImageReference version) {
    BackendOptions options = systems.options();
    List<String> variables = new ArrayList<>();
    new TreeMap<>(options.variables()).forEach((name, value) -> variables.add(name + "=" + value));
    Map<Setting, String> settings = new HashMap<>();
    settings.put(Setting.ENV, hidden(variables));
    settings.put(Setting.BIND, hidden(binds(version)));
    settings.put(
        Setting.ALLOW_ADDRESS,
        joined(options.network().allowed().stream().map(Object::toString).toList()));
    settings.put(Setting.ALLOW_INCOMPLETE, joined(accepted.names()));
    settings.put(Setting.BACKEND, Objects.toString(options.kind(), ""));
    settings.put(
        Setting.TIMEOUT, timeout.equals(BootTest.DEFAULT_TIMEOUT) ? "" : timeout.toString());
    settings.values().removeIf(String::isEmpty);
    return settings;
  }

  private static String joined(Collection<String> values) {
    return String.join("\0", new TreeSet<>(values));
  }

  private List<String> binds(ImageReference version) {
    List<String> files = new ArrayList<>();
    try {
      for (Bind bind : systems.options().binds().of(version, List.of(), systems.trust())) {
        for (BoundFile file : bind.files()) {
          files.add(bind.path() + file.name() + "\0" + file.mode() + "\0" + file.content());
        }
      }
    } catch (IOException e) {
      DebugLog.ignored("the step that needs the binds reports this", e);
    }
    return files;
  }

  private String hidden(List<String> values) {
    if (values.isEmpty()) {
      return "";
    }
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key(), HMAC));
      return HexFormat.of().formatHex(mac.doFinal(joined(values).getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized byte[] key() {
    if (key == null) {
      byte[] fresh = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(fresh);
      key = fresh;
      try {
        if (Files.exists(keyFile) && Files.size(keyFile) == KEY_BYTES) {
          key = Files.readAllBytes(keyFile);
        } else {
          Files.createDirectories(keyFile.getParent());
          AtomicFile.replace(keyFile, temporary -> Files.write(temporary, fresh));
        }
      } catch (IOException e) {
        DebugLog.ignored("without a lasting key, each run is a new attempt", e);
      }
    }
    return key;
  }
}
