package io.intarsia.nightly.setup;

import io.intarsia.command.MirrorAddress;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;

/** The part of {@code nightly --status} that describes an unfinished recovery. */
final class RecoveryStatus {
  private RecoveryStatus() {}

  static void json(JsonOutput json, NightlySettings settings) {
    String mirror = settings.store().recoverFrom();
    if (mirror != null) {
      json.object("recovery").put("mirror", new MirrorAddress(mirror).toString());
      json.put("downloaded", settings.store().standIn() == null);
      json.array("arguments").add("--store=" + settings.store().location());
      settings.values(Key.KEY_FILE).forEach(file -> json.add("--key-file=" + file));
      json.add("mirror").add("--restore").add("--").add(mirror).endArray().endObject();
    }
  }
}
