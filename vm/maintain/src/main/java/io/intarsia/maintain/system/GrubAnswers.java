package io.intarsia.maintain.system;

import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The devices on which GRUB's packages install it, as debconf has recorded them in an image. */
final class GrubAnswers {
  private static final String DEBCONF = "/var/cache/debconf/config.dat";
  private static final int MAX_BYTES = 16 << 20;
  private static final Pattern BIOS = answer("grub-pc/install_devices");
  private static final Pattern EFI = answer("grub-efi/install_devices");
  private static final Pattern DEVICE =
      Pattern.compile("/dev/((?:disk/by-[a-z]+/)?[A-Za-z0-9][A-Za-z0-9_.:+@=-]*)");
  private static final Pattern PARTITION = Pattern.compile(".*(-part|[hsv]d[a-z]{1,2}|\\dp)\\d+");

  private final ImageFiles files;
  private final String text;

  GrubAnswers(ImageFiles files) throws IOException {
    this.files = files;
    this.text = Objects.requireNonNullElse(files.read(DEBCONF, MAX_BYTES), "");
  }

  private static Pattern answer(String question) {
    return Pattern.compile("(?m)^Name: " + question + "\n(?:[^\n]+\n){0,20}?Value: (.*)$");
  }

  /** The guest's names, below {@code /dev}, for the disk of Debian's {@code grub-pc}. */
  List<String> disks() {
    return devices(BIOS).filter(name -> !PARTITION.matcher(name).matches()).toList();
  }

  /** The same for the EFI system partition of Ubuntu's GRUB and shim. */
  List<String> efiPartitions() {
    return devices(EFI).toList();
  }

  /** Records another name for the EFI system partition. */
  void replaceEfiPartitions(String name) throws IOException {
    Matcher answer = EFI.matcher(text);
    if (answer.find()) {
      files.write(
          DEBCONF,
          text.substring(0, answer.start(1)) + "/dev/" + name + text.substring(answer.end(1)),
          0644);
    }
  }

  private Stream<String> devices(Pattern question) {
    Matcher answer = question.matcher(text);
    return Stream.of((answer.find() ? answer.group(1) : "").split("[, ]+", -1))
        .map(DEVICE::matcher)
        .filter(Matcher::matches)
        .map(name -> name.group(1));
  }
}
