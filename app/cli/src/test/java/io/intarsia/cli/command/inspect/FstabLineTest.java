package io.intarsia.cli.command.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FstabLineTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /srv/store /mnt -o dev,suid                | mount --background --unless-mounted -o dev,suid --store /srv/store /mnt
          /srv/store /mnt -o live,ro,allow_other     | mount --background --unless-mounted --live --allow-other -o ro --store /srv/store /mnt
          intarsia-live /mnt -o store=/s,x-a.b=c     | mount --background --unless-mounted --store=/s -o x-a.b=c --live /mnt
          debian@1 /mnt -o rw                        | mount --background --unless-mounted -o rw debian@1 /mnt
          /mnt -o nofail                             | mount --background --unless-mounted -o nofail /mnt
          intarsia /mnt -o remount,ro,user_id=0      | mount -o remount /mnt
          mount /mnt -o ro                           | mount /mnt -o ro
          --store /s list                            | --store /s list
          """)
  void translatesMountHelperArgumentsToACommand(String words, String command) {
    assertEquals(command, String.join(" ", FstabLine.command(words.split(" ", -1))));
  }
}
