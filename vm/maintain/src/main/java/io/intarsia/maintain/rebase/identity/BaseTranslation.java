package io.intarsia.maintain.rebase.identity;

import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.accounts.AccountNumbers;
import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.files.EntryTranslation;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.DiskLayout;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.layout.GuestVolume;
import io.intarsia.maintain.rebase.layout.LayoutChange;
import io.intarsia.maintain.rebase.text.GrubEnvironment;
import io.intarsia.maintain.rebase.text.SettingsMerge;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files of both bases appear with the image's identity: its volumes, host name, machine
 * ID and account numbers. The merge and the package manager see only this view, so they cannot take
 * the identity of a base for a change.
 */
public final class BaseTranslation {
  private static final int MAX_TEXT_BYTES = 1 << 20;

  /** Packages fill these directories, and know nothing of the machine. */
  private static final Pattern PACKAGED =
      Pattern.compile(
          "/(s?bin|lib(32|64)?|var/(lib/dpkg|cache))|/usr/(?!local$|lib$)[^/]+"
              + "|/usr/lib/(?!kernel$|dracut$)[^/]+|/(boot|efi)/(.*/)?grub2?/[^/]+-(pc|efi)");

  /** Installers note in a comment when they generated a file. */
  private static final Pattern DATED_COMMENT =
      Pattern.compile("(?m)^[ \\t]*#.*\\d\\d:\\d\\d:\\d\\d.*$");

  private final LayoutChange change;
  private final SystemFiles common;
  private final SystemFiles ours;
  private final SystemFiles theirs;
  private final LayoutTranslation fromCommon;
  private final LayoutTranslation fromTheirs;
  private final boolean isRebuilt;
  private final Set<String> keptLogins;

  private BaseTranslation(GuestSystem common, GuestSystem ours, GuestSystem theirs)
      throws IOException {
    this.change = new LayoutChange(common, ours, theirs);
    this.common = common.files();
    this.ours = ours.files();
    this.theirs = theirs.files();
    this.fromCommon = new LayoutTranslation(common, ours, new Identifiers(common, ours, common));
    this.fromTheirs = new LayoutTranslation(theirs, ours, new Identifiers(theirs, ours, common));
    RebuiltAccounts accounts = new RebuiltAccounts(this.common, this.ours, this.theirs);
    this.isRebuilt =
        !common.layout().root().uuid().equals(theirs.layout().root().uuid())
            || accounts.wereCreatedAgain();
    this.keptLogins = isRebuilt ? accounts.usedLogins() : Set.of();
  }

  /** Changes what the files of {@code common} and {@code theirs} read as. */
  public static BaseTranslation apply(GuestSystem common, GuestSystem ours, GuestSystem theirs)
      throws IOException {
    BaseTranslation translation = new BaseTranslation(common, ours, theirs);
    translation.change.requireMergeable();
    translation.translateAccounts();
    translation.translateFile(DiskLayout.FSTAB);
    translation.translateChangedFiles();
    return translation;
  }

  /** Whether the new base was built from scratch, and not by changing the old one. */
  public boolean isRebuilt() {
    return isRebuilt;
  }

  /** Where the image does not follow its base. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!change.differences().isEmpty()) {
      warnings.add("the image keeps its disk layout: " + String.join("; ", change.differences()));
    }
    if (!keptLogins.isEmpty()) {
      warnings.add(
          "the base image no longer has these accounts, but they stay because the image has changed"
              + " them or their home directories; check their groups and sudo rules: "
              + String.join(", ", keptLogins));
    }
    return warnings;
  }

  public LayoutChange layouts() {
    return change;
  }

  /** Those of the new base. */
  public Identifiers identifiers() {
    return fromTheirs.identifiers();
  }

  private void translateAccounts() throws IOException {
    Map<String, String> before = new HashMap<>();
    for (String path : Accounts.FILES) {
      before.put(
          path,
          isRebuilt
              ? new RebuiltAccounts(common, ours, theirs).mergeBase(path)
              : common.read(path));
    }
    AccountNumbers users = numbers(Accounts.USERS, before);
    AccountNumbers groups = numbers(Accounts.GROUPS, before);
    Accounts oldAccounts = new Accounts(users.common(), groups.common());
    Accounts newAccounts = new Accounts(users.theirs(), groups.theirs());
    common.translate(new EntryTranslation(oldAccounts, fromCommon.identifiers()::translateUnique));
    theirs.translate(new EntryTranslation(newAccounts, fromTheirs.identifiers()::translateUnique));
    rewrite(
        DiskLayout.FSTAB,
        oldAccounts.renumberMounts(text(common, DiskLayout.FSTAB)),
        newAccounts.renumberMounts(text(theirs, DiskLayout.FSTAB)));
    for (Map.Entry<String, String> file : before.entrySet()) {
      String path = file.getKey();
      rewrite(
          path,
          oldAccounts.renumber(path, file.getValue()),
          newAccounts.renumber(path, theirs.read(path)));
    }
  }

  private AccountNumbers numbers(String path, Map<String, String> before) throws IOException {
    AccountNumbers numbers =
        AccountNumbers.of(before.getOrDefault(path, ""), ours.read(path), theirs.read(path));
    // The old base has files of the accounts that are hidden from the merge, too.
    Map<Long, Long> all =
        new HashMap<>(AccountNumbers.of(common.read(path), ours.read(path), "").common());
    all.putAll(numbers.common());
    return new AccountNumbers(all, numbers.theirs());
  }

  /** Only files that differ between the bases matter to the merge. */
  private void translateChangedFiles() throws IOException {
    List<String> paths = new ArrayList<>();
    findChanged("", 0, paths);
    List<DirectoryEntry> small = new ArrayList<>();
    for (String path : paths) {
      for (SystemFiles side : List.of(common, theirs, ours)) {
        DirectoryEntry entry = side.stored(path);
        if (entry != null && entry.size() <= MAX_TEXT_BYTES && side.rewritten(entry) == null) {
          small.add(entry);
        }
      }
    }
    theirs.tree().prefetch(small);
    for (String path : paths) {
      translateFile(path);
    }
  }

  private void findChanged(String directory, int depth, List<String> paths) throws IOException {
    Set<String> names = new TreeSet<>(common.children(directory).keySet());
    names.addAll(theirs.children(directory).keySet());
    for (String name : names) {
      String path = directory + "/" + name;
      if (PACKAGED.matcher(path).matches() || StateFile.isExcluded(path)) {
        continue;
      }
      DirectoryEntry before = common.stored(path);
      DirectoryEntry their = theirs.stored(path);
      if (common.isDirectory(path) || theirs.isDirectory(path)) {
        if (depth < SystemFiles.MAX_DEPTH && !isSameDirectory(path, before, their)) {
          findChanged(path, depth + 1, paths);
        }
      } else if (!path.equals(DiskLayout.FSTAB)
          && !Accounts.FILES.contains(path)
          && (!EntryDifference.equalsIgnoringTimes(before, their)
              || SettingsMerge.hasKernelArguments(path))) {
        paths.add(path);
      }
    }
  }

  private boolean isSameDirectory(
      String path, @Nullable DirectoryEntry before, @Nullable DirectoryEntry their) {
    return before != null
        && their != null
        && Objects.equals(before.directory(), their.directory())
        && theirs.hasNoMountsBelow(path);
  }

  private void translateFile(String path) throws IOException {
    if (!fromCommon.mayAffect(path) && !fromTheirs.mayAffect(path)) {
      return;
    }
    String before = text(common, path);
    String their = text(theirs, path);
    GuestVolume missing = fromTheirs.missingVolume(path, their);
    if (missing != null && fromCommon.missingVolume(path, before) == null) {
      throw change.refusal(
          "has an additional volume %s (%s), which %s needs"
              .formatted(missing.name(), missing.description(), path));
    }
    String newBefore = fromCommon.translate(path, before);
    String newTheir = fromTheirs.translate(path, their);
    if (isRebuilt && withoutDates(newBefore).equals(withoutDates(newTheir))) {
      newTheir = newBefore;
    }
    if (!newBefore.equals(before) && before.equals(text(ours, path))) {
      // The image has not changed the file, whatever identifiers it has.
      newTheir = their.equals(before) ? before : newTheir;
      newBefore = before;
    }
    rewrite(path, GrubEnvironment.padded(newBefore), GrubEnvironment.padded(newTheir));
  }

  private static String withoutDates(String text) {
    return DATED_COMMENT.matcher(text).replaceAll("#");
  }

  /** The content of a small text file; empty for anything else. */
  private static String text(SystemFiles files, String path) throws IOException {
    DirectoryEntry entry = files.stored(path);
    boolean isReadable =
        entry != null
            && (entry.size() <= MAX_TEXT_BYTES || Accounts.FILES.contains(path))
            && entry.content().kind() != ContentId.Kind.UNKNOWN;
    String text = isReadable ? files.read(path) : "";
    return text.indexOf('\0') < 0 ? text : "";
  }

  /** Equal texts get equal content IDs on all three sides, since the merge compares only those. */
  private void rewrite(String path, String before, String their) throws IOException {
    Map<SystemFiles, String> texts = Map.of(common, before, theirs, their);
    if (before.equals(text(common, path)) && their.equals(text(theirs, path))) {
      return;
    }
    Map<String, ContentId> ids = new HashMap<>(Map.of("", ContentId.EMPTY));
    for (SystemFiles side : List.of(ours, common, theirs)) {
      DirectoryEntry entry = side.stored(path);
      if (entry != null) {
        ids.putIfAbsent(text(side, path), entry.content());
      }
    }
    for (Map.Entry<SystemFiles, String> side : texts.entrySet()) {
      if (!text(side.getKey(), path).isEmpty()) {
        byte[] bytes = SystemFiles.bytes(side.getValue());
        ContentId id = ContentId.ofChunk(Fingerprint.ofChunk(bytes, 0, bytes.length));
        side.getKey().rewrite(path, bytes, ids.getOrDefault(side.getValue(), id));
      }
    }
  }
}
