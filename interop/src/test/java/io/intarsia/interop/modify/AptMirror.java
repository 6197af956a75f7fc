package io.intarsia.interop.modify;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Debian repository on the loopback interface, and small disks whose real apt uses it. */
final class AptMirror implements AutoCloseable {
  private final Path directory;
  private final HttpServer server;
  private final HttpContext files;
  private final List<String> requests = new ArrayList<>();

  AptMirror(Path parent) throws IOException {
    directory = Files.createDirectories(parent.resolve("apt").toAbsolutePath());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    files =
        server.createContext(
            "/",
            SimpleFileServer.createFileHandler(Files.createDirectory(directory.resolve("mirror"))));
    files.getFilters().add(Filter.beforeHandler("records requests", this::record));
    server.start();
    Tool.script(
        directory,
        PackageSystems.DPKG
            + """
            http=/usr/lib/apt/methods/http
            cp -L --parents $http $(ldd $http | grep -o '/[^ ]* ') system
            mkdir -p system/boot system/var/log/apt system/etc/apt/sources.list.d
            printf 'ID=debian\\nNAME=Debian\\nVERSION_ID=12\\n' >system/etc/os-release
            echo 'Acquire::Retries 0; Acquire::http::Proxy DIRECT;' >system/etc/apt/apt.conf
            echo 'deb [trusted=yes] http://127.0.0.1:%d/ /' >system/etc/apt/sources.list
            """
                .formatted(server.getAddress().getPort()));
    publish("dpkg", "1"); // shows the native architecture
  }

  /** From now on, each request needs this password, with any user name. */
  void requirePassword(String password) {
    files.setAuthenticator(
        new BasicAuthenticator("mirror") {
          @Override
          public boolean checkCredentials(String user, String given) {
            return given.equals(password);
          }
        });
  }

  private synchronized void record(HttpExchange exchange) {
    boolean isHost = "intarsia".equals(exchange.getRequestHeaders().getFirst("User-Agent"));
    String path = exchange.getRequestURI().getPath();
    if (Files.isRegularFile(directory.resolve("mirror" + path))) {
      requests.add((isHost ? "host " : "") + path.substring(path.lastIndexOf('/') + 1));
    }
  }

  /** The files that were requested since the last call; the host's as {@code host NAME}. */
  synchronized List<String> takeRequests() {
    List<String> taken = List.copyOf(requests);
    requests.clear();
    return taken;
  }

  /** For {@code --allow-address}. */
  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Adds a package whose file {@code /opt/NAME} contains its version. */
  void publish(String name, String version, String... fields) {
    publishWith("", name, version, fields);
  }

  /** Like {@link #publish}, after running a script in the package's tree. */
  void publishWith(String script, String name, String version, String... fields) {
    Tool.script(
        directory,
        """
        name=%s version=%s fields='%s'
        file=${name}_$version.deb
        mkdir -p package/DEBIAN package/opt package/etc
        echo $version >package/opt/$name
        printf '%%s\\n' "Package: $name" "Version: $version" "Architecture: $(dpkg --print-architecture)" \\
          'Maintainer: x' 'Description: x' ${fields:+"$fields"} >package/DEBIAN/control
        (cd package
        %s
        )
        dpkg-deb --build -Znone package mirror/$file
        { cat package/DEBIAN/control
          printf 'Filename: %%s\\nSize: %%s\\nSHA256: %%.64s\\n\\n' $file $(stat -c %%s mirror/$file) "$(sha256sum <mirror/$file)"
        } >>mirror/Packages
        rm -r package
        """
            .formatted(name, version, String.join("\n", fields), script));
  }

  /** Creates a suite with the component {@code main}, and the packages that exist so far. */
  void copyToSuite(String suite) {
    Tool.script(
        directory,
        "to=mirror/dists/%s/main/binary-$(dpkg --print-architecture); mkdir -p $to; cp mirror/Packages $to"
            .formatted(suite));
  }

  /** Gives a suite a Release file, and those of the packages whose records match a pattern. */
  void release(String suite, String pattern) {
    Tool.script(
        directory,
        """
        list=main/binary-$(dpkg --print-architecture)/Packages
        mkdir -p mirror/dists/%1$s/${list%%/*}; cd mirror/dists/%1$s
        awk -v RS= -v ORS='\\n\\n' '/%2$s/' ../../Packages >$list
        printf 'Suite: %1$s\\nDate: %%s\\nSHA256:\\n %%.64s %%s %%s\\n' \\
          "$(date -Ru)" "$(sha256sum <$list)" $(stat -c %%s $list) $list >Release
        """
            .formatted(suite, pattern));
  }

  /** Adds {@code linux-image-6.1.0-N-amd64} and {@code linux-image-amd64}, both in version N. */
  void publishKernel(int number) {
    String release = "6.1.0-" + number + "-amd64";
    String name = "linux-image-" + release;
    String version = Integer.toString(number);
    publishWith("mkdir boot; echo >boot/vmlinuz-" + release, name, version, "Source: linux");
    publish("linux-image-amd64", version, "Source: linux", "Depends: " + name);
  }

  /**
   * Builds a disk with published packages, given as {@code NAME_VERSION}.
   *
   * @param script runs afterwards in the system's root directory
   */
  Path disk(String name, String script, String... packages) {
    Tool.script(
        directory,
        """
        tree=$PWD/%s.tree PATH=$PATH:/usr/sbin:/sbin
        cp -a system $tree
        dpkg --root=$tree --log=/dev/null --force-unsafe-io -i $(printf 'mirror/%%s.deb ' dpkg_1 %s)
        cd $tree
        %s
        """
            .formatted(name, String.join(" ", packages), script));
    return Images.ext(
        directory.resolve(name + ".raw"),
        "-t ext4 -b 4096",
        directory.resolve(name + ".tree"),
        "64M");
  }

  /** The packages of a version, each as {@code NAME VERSION}. */
  static List<String> installed(Cli cli, String version) {
    return cli.json("packages", version).findParents("manager").stream()
        .map(each -> each.get("name").asString() + " " + each.get("version").asString())
        .filter(each -> !each.equals("dpkg 1"))
        .toList();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
