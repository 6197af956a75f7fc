package io.intarsia.cli.command.inspect;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Generates the files of GRUB in the style of a distribution, on an EFI partition ({@code esp}) and
 * a boot partition ({@code boot}). Each kernel gets the name of its system as {@code is=NAME}.
 */
final class GeneratedMenu {
  static final String BOOT_UUID = "22222222-2222-4222-8222-222222222222";

  enum Style {
    DEBIAN,
    UBUNTU,
    EL8,
    EL9,
    FEDORA,
    OPENSUSE
  }

  private static final String MAIN = "root=LABEL=pool rootflags=subvol=@ is=main";
  private static final String SECOND = "root=LABEL=pool rootflags=ssd,subvol=/root00 is=second";
  private static final String OLD = "root=LABEL=old is=old";
  private static final String SEARCH =
      "search --no-floppy --fs-uuid --set=root " + BOOT_UUID + "\n";

  private static final String HEADER =
      """
      if [ -f ${config_directory}/grubenv ]; then load_env -f ${config_directory}/grubenv
      elif [ -s $prefix/grubenv ]; then load_env; fi
      if [ "${next_entry}" ] ; then
        set default="${next_entry}"; set next_entry=
      else
        set default="DEFAULT"
      fi
      if [ x"${feature_menuentry_id}" = xy ]; then menuentry_id_option="--id"; fi
      export menuentry_id_option
      function savedefault {
        if [ -z "${boot_once}" ]; then saved_entry="${chosen}"; save_env saved_entry; fi
      }
      if keystatus --shift; then set gfxmode=auto; fi
      set timeout=0 # a comment
      """;

  private static final String UBUNTU =
      """
      if [ "${initrdfail}" = 1 ]; then set next_entry="${prev_entry}"; fi
      function gfxmode {
        if [ "${1}" = "keep" ]; then set vt_handoff=vt.handoff=7; else set vt_handoff=; fi
      }
      set linux_gfx_mode=text
      if [ "${recordfail}" != 1 ]; then
        if [ ${grub_platform} != pc ]; then set linux_gfx_mode=keep
        elif hwmatch ${prefix}/gfxblacklist.txt 3; then
          if [ ${match} = 0 ]; then set linux_gfx_mode=keep; fi
        fi
      fi
      export linux_gfx_mode
      """;

  private static final String RED_HAT =
      """
      set tuned_params=""
      if [ -f ${prefix}/user.cfg ]; then source ${prefix}/user.cfg; fi
      if [ -n "${boot_counter}" -a "${boot_success}" = "0" ]; then
        if [ "${boot_counter}" = "0" -o "${boot_counter}" = "-1" ]; then set default=1
        else decrement boot_counter; fi
      fi
      """;

  private static final String SUSE =
      """
      set btrfs_relative_path="y"; export btrfs_relative_path
      if [ "${env_block}" ] ; then load_env -f "(${root})${env_block}"; fi
      for i in console; do
        if [ x${use_append} = xtrue ]; then terminal_output --append $i
        elif terminal_output $i; then use_append=true; fi
      done
      if [ -n "$extra_cmdline" ]; then submenu "Snapshot" { menuentry "Roll back" { true; } }; fi
      """;

  private static final String FOOTER =
      """
      if [ "$grub_platform" = "efi" ]; then
        fwsetup --is-supported
        if [ "$?" = 0 ]; then menuentry 'Firmware' $menuentry_id_option 'uefi' { fwsetup; }; fi
      fi
      if [ -f ${config_directory}/custom.cfg ]; then source ${config_directory}/custom.cfg; fi
      """;

  /** What administrators add. VALUE stands for a random default, and BOOT for a kernel. */
  private static final List<String> ADDITIONS =
      """
      default="VALUE"
      set "default=VALUE"
      unset default
      x='VALUE'; set default=$x
      name=default; set $name='VALUE'
      set def\\ault="VALUE" # set default=0
      echo 'set default=1'
      function pick { default="$2"; }; pick 0 'VALUE'
      function unused { set default='VALUE'; }
      for default in 0 'VALUE'; do true; done
      if ! [ -d /vmlinuz ]; then default='VALUE'; fi
      if [ ! -s /vmlinuz -o a != a ]; then default=0; else default='VALUE'; fi
      if false; then menuentry hidden { BOOT; }; fi
      if search --file --set=x /vmlinuz; then default='VALUE'; fi
      menuentry 'Custom' --id custom { BOOT; }
      menuentry '1 more' { BOOT; }
      for n in a previous; do menuentry $n { BOOT; }; done
      submenu 'More' --id more { menuentry a { BOOT; }; menuentry b { BOOT; }; default=b; }
      source $prefix/other.cfg
      export default
      load_env -f $prefix/other.env
      load_env --file $prefix/other.env saved_entry
      """
          .lines()
          .toList();

  /** Their effect depends on the date or the release of GRUB, or Intarsia does not evaluate it. */
  private static final List<String> DOUBTFUL_ADDITIONS =
      """
      while [ -z "$seen" ]; do seen=1; default='VALUE'; done
      menuentry 'Old' { if [ "$1" = Old ]; then BOOT; fi; }
      eval "default='VALUE'"
      regexp --set=default '(.*)' 'VALUE'
      if [ $YEAR -gt 2000 ]; then default='VALUE'; fi
      if [ "$WEEKDAY" ]; then default='VALUE'; fi
      if [ a = a -o a = b -a b = c ]; then default='VALUE'; fi
      if [ -n $next_entry ]; then default='VALUE'; fi
      menuentry 'Other menu' --id custom { configfile $prefix/other.cfg; }
      configfile $prefix/other.cfg
      """
          .lines()
          .toList();

  private static final String DEFAULTS =
      "0,1,2,3,99,Old,second,custom,b,gone,1>1,more>previous,previous,3>0,custom>b,Advanced options>Linux 6.9,Second (on /dev/sda3),m-6.9-1";

  final Map<String, String> files = new TreeMap<>();

  /** What {@code blscfg} adds, as a script. */
  final StringBuilder loaderEntries = new StringBuilder();

  private final Style style;
  private final Random random;
  private final String directory;
  private final boolean isDoubtful;

  enum Variant {
    /** As installed, with one system. */
    SINGLE,
    /** As generated for three systems, with any of them as the default. */
    SEVERAL,
    /** With additions, and defaults that may name nothing. */
    CUSTOMIZED,
    /** As {@link #CUSTOMIZED}, but the disk may not determine what starts. */
    DOUBTFUL
  }

  GeneratedMenu(Style style, Variant variant, Random random) {
    this.style = style;
    this.random = random;
    this.directory = style == Style.EL8 ? "esp/EFI/os" : "boot/grub";
    this.isDoubtful = variant == Variant.DOUBTFUL;
    boolean isCustom = isDoubtful || variant == Variant.CUSTOMIZED;
    String chosen =
        switch (variant) {
          case SINGLE -> "0";
          case SEVERAL -> pick("0", "1", "2", "3", "Old", "second", "more>1", "m-6.9-1");
          case CUSTOMIZED, DOUBTFUL -> anyDefault();
        };
    boolean isSaved = random.nextBoolean();
    String settings =
        isCustom
            ? pick("x=y", "x=y", "next_entry=" + (isDoubtful ? anyDefault() : ""), "boot_counter=0")
            : "x=y";
    environment(
        "grubenv", "saved_entry=" + chosen, "kernelopts=" + MAIN, "boot_success=0", settings);
    environment("other.env", "default=" + anyDefault());
    files.put("boot/vmlinuz", "kernel");
    files.put(
        directory + "/other.cfg", "timeout=0\n" + entry("A", "a", OLD) + entry("B", "b", SECOND));
    StringBuilder script =
        new StringBuilder(HEADER.replace("DEFAULT", isSaved ? "${saved_entry}" : chosen));
    script.append(style == Style.UBUNTU ? UBUNTU : style == Style.OPENSUSE ? SUSE : "");
    script.append(SEARCH).append(isCustom ? addition() : "").append(ownEntries());
    if (variant != Variant.SINGLE) {
      script
          .append(entry("Second (on /dev/sda3)", "second", SECOND))
          .append(entry("Old", "o", OLD));
    }
    if (isCustom) {
      files.put(directory + "/custom.cfg", addition());
    }
    files.put("esp/EFI/os/grub.cfg", stub());
    files.put(directory + "/grub.cfg", script + FOOTER);
  }

  private String stub() {
    return switch (style) {
      case OPENSUSE -> SEARCH + "set prefix=(${root})/grub\nsource \"${prefix}/grub.cfg\"\n";
      case DEBIAN, UBUNTU ->
          "search.fs_uuid %s root\nset prefix=($root)'/grub'\nconfigfile $prefix/grub.cfg\n"
              .formatted(BOOT_UUID);
      case EL8, EL9, FEDORA ->
          SEARCH.replace("=root", "=dev")
              + "set prefix=($dev)/grub\nexport $prefix\nconfigfile $prefix/grub.cfg\n";
    };
  }

  private String ownEntries() {
    if (!Set.of(Style.EL8, Style.EL9, Style.FEDORA).contains(style)) {
      return entry("Linux", "simple", MAIN)
          + "submenu 'Advanced options' $menuentry_id_option 'more' {\n"
          + entry("Linux 6.10", "new", MAIN)
          + entry("Linux 6.9", "previous", SECOND)
          + "}\n";
    }
    String options = style == Style.EL8 ? "$kernelopts $tuned_params" : MAIN;
    loaderEntry("6.10-1", options);
    loaderEntry("6.9-1", style == Style.FEDORA ? SECOND : options);
    return RED_HAT + "blscfg\n";
  }

  private void loaderEntry(String version, String options) {
    files.put(
        "boot/loader/entries/m-" + version + ".conf",
        "title Linux %1$s\nversion %1$s\nlinux /vmlinuz\noptions %2$s\n"
            .formatted(version, options));
    loaderEntries.append(entry("Linux " + version, "m-" + version, options));
  }

  private String entry(String title, String id, String options) {
    return "menuentry '%s' --class os $menuentry_id_option '%s' {\n%s%s\tlinux /vmlinuz %s ro %s\n}\n"
        .formatted(
            title,
            id,
            style == Style.UBUNTU ? "gfxmode $linux_gfx_mode\n" : "",
            "set root='hd0,gpt2'\n" + SEARCH,
            options,
            style == Style.UBUNTU
                ? "$vt_handoff"
                : style == Style.OPENSUSE ? "${extra_cmdline}" : "");
  }

  private String addition() {
    List<String> additions = isDoubtful && random.nextBoolean() ? DOUBTFUL_ADDITIONS : ADDITIONS;
    return Pattern.compile("VALUE|BOOT")
            .matcher(additions.get(random.nextInt(additions.size())))
            .replaceAll(word ->
                word.group().equals("VALUE")
                    ? anyDefault()
                    : "linux /vmlinuz root=overridden " + pick(MAIN, SECOND, OLD))
        + "\n";
  }

  /** Entry 4 depends on the firmware, and releases of GRUB parse the other two differently. */
  private String anyDefault() {
    return pick((DEFAULTS + (isDoubtful ? ",4,0x3,1 more" : "")).split(","));
  }

  private String pick(String... options) {
    return options[random.nextInt(options.length)];
  }

  private void environment(String name, String... lines) {
    String text = "# GRUB Environment Block\n" + String.join("\n", lines) + "\n";
    files.put(directory + "/" + name, text + "#".repeat(1024 - text.length()));
  }
}
