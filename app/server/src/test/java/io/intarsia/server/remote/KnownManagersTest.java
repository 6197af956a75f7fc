package io.intarsia.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import io.intarsia.remote.protocol.Protocol;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;

class KnownManagersTest {
  private static final InstalledPackage FLASK = InstalledPackage.of("python", "flask", "3.0");
  private static final InstalledSoftware SOFTWARE =
      new InstalledSoftware(
          null,
          List.of(
              FLASK,
              InstalledPackage.of("windows", "7-Zip", "24.08"),
              InstalledPackage.of("windows", "PuTTY", "0.81")),
          List.of(),
          List.of(),
          List.of(),
          true);

  @Test
  void sendsAnOlderClientANoteInPlaceOfUnknownPackages() {
    assertThat(KnownManagers.of(HttpFields.EMPTY).filter(SOFTWARE))
        .isEqualTo(
            new InstalledSoftware(
                null,
                List.of(FLASK),
                List.of("upgrade this client to see the windows packages"),
                List.of(),
                List.of(),
                true));
  }

  @Test
  void warnsAClientThatWouldSkipAnApplicationInUsr() {
    InstalledPackage flask = FLASK.withPath("/usr/src/app/flask.egg-info");
    InstalledSoftware unowned = SOFTWARE.withPackages(List.of(flask));
    PackageOrigin debian = new PackageOrigin(Publisher.DISTRIBUTION, null, null, "python3-flask");
    KnownManagers older = KnownManagers.of(HttpFields.EMPTY);
    assertThat(older.filter(unowned).notes()).singleElement().asString().contains("upgrade");
    assertThat(older.filter(SOFTWARE.withPackages(List.of(flask.withOrigin(debian)))).notes())
        .isEmpty();
    HttpFields current = HttpFields.build().add(Protocol.ORIGINS_HEADER, "1");
    assertThat(KnownManagers.of(current).filter(unowned)).isEqualTo(unowned);
  }

  @Test
  void sendsACurrentClientEveryPackage() {
    HttpFields headers = HttpFields.build().add(Protocol.MANAGERS_HEADER, Protocol.managers());
    assertThat(KnownManagers.of(headers).filter(SOFTWARE)).isEqualTo(SOFTWARE);
  }
}
