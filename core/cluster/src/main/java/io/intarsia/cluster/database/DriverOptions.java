package io.intarsia.cluster.database;

import io.intarsia.bytes.security.TrustedCertificates;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.postgresql.PGProperty;
import org.postgresql.ssl.LibPQFactory;

/**
 * Translates libpq's connection settings for the JDBC driver, which has other names, reads no
 * environment, and ignores what it does not know. A security setting that cannot be obeyed is an
 * error.
 */
public final class DriverOptions {
  private static final List<String> ANY = List.of();
  private static final List<String> NONE = List.of("");
  private static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
  private static final List<String> MODES =
      List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

  private static final List<Setting> SETTINGS =
      List.of(
          new Setting("sslmode", MODES),
          new Setting("requiressl", List.of("0", "1")),
          new Setting("sslrootcert", ANY),
          new Setting("sslcert", ANY),
          new Setting("sslkey", ANY),
          new Setting("sslcertmode", List.of("disable", "allow")),
          new Setting("sslcrl", NONE),
          new Setting("sslcrldir", NONE),
          new Setting("sslsni", List.of("1")),
          new Setting("sslcompression", List.of("0")),
          new Setting(TlsVersions.MIN, VERSIONS),
          new Setting(TlsVersions.MAX, VERSIONS.subList(2, 4)),
          new Setting("sslnegotiation", "sslNegotiation", List.of("postgres", "direct")),
          new Setting("channel_binding", "channelBinding", List.of("disable", "prefer", "require")),
          new Setting("require_auth", "requireAuth", ANY),
          new Setting("gssencmode", List.of("disable", "prefer")),
          new Setting("service", NONE));

  /** The variables that affect the security of a connection. */
  public static final List<String> VARIABLES = SETTINGS.stream().map(Setting::variable).toList();

  /** The driver accepts these besides its own names. */
  private static final Set<String> ADDRESS = Set.of("host", "port", "dbname");

  /** An unknown name that looks like this may be a mistyped demand for security. */
  private static final Pattern SECURITY = Pattern.compile("(?i)ssl|tls|gss|krb|channel|require");

  private final Map<String, String> options;
  private final Map<String, String> environment;

  /** A setting of libpq, with the values that can be obeyed. */
  private record Setting(String name, String driverName, List<String> values) {
    Setting(String name, List<String> values) {
      this(name, name, values);
    }

    String variable() {
      return "PG" + name.replace("_", "").toUpperCase(Locale.ROOT);
    }

    /** Returns the usual spelling of a value. */
    String check(String source, String value) throws ClusterException {
      if (values.isEmpty()) {
        return value;
      }
      String advice =
          values.equals(NONE) ? "remove it" : "use one of: " + String.join(", ", values);
      return values.stream()
          .filter(value::equalsIgnoreCase)
          .findFirst()
          .orElseThrow(() ->
              new ClusterException(
                  "the database setting " + source + "=" + value + " is not supported; " + advice));
    }
  }

  private DriverOptions(Map<String, String> parameters, Map<String, String> environment) {
    this.options = new LinkedHashMap<>(parameters);
    this.environment = environment;
  }

  /**
   * Takes a URL's parameters, which override the environment and may also have the driver's names.
   *
   * @param isLocal whether all servers are on this host, so that TLS is optional by default
   */
  public static Map<String, String> translate(
      Map<String, String> parameters,
      boolean isLocal,
      Map<String, String> environment,
      Consumer<String> warnings)
      throws ClusterException {
    DriverOptions result = new DriverOptions(parameters, environment);
    result.dropUnknown(warnings);
    for (Setting setting : SETTINGS) {
      result.resolve(setting);
    }
    result.chooseMode(parameters, isLocal ? "prefer" : "require");
    result.chooseClientCertificate();
    result.limitVersions();
    return result.options;
  }

  private void dropUnknown(Consumer<String> warnings) throws ClusterException {
    if (!options.getOrDefault("ssl", "").matches("(?i)true|false|")) {
      throw new ClusterException("the database setting ssl must be true or false; prefer sslmode");
    }
    rename("application_name", "ApplicationName");
    rename("connect_timeout", "connectTimeout");
    // Connections always go to the primary.
    List.of("read-write", "primary", "any")
        .forEach(kind -> options.remove("target_session_attrs", kind));
    for (String name : List.copyOf(options.keySet())) {
      if (PGProperty.forName(name) == null
          && !ADDRESS.contains(name)
          && SETTINGS.stream().noneMatch(setting -> setting.name.equals(name))) {
        if (SECURITY.matcher(name).find()) {
          throw new ClusterException(
              "the database setting "
                  + name
                  + " is not supported; docs/reference/cluster.md lists the TLS settings");
        }
        warnings.accept("the parameter " + name + " of database.url has no effect");
        options.remove(name);
      }
    }
  }

  private void rename(String name, String driverName) {
    String value = options.remove(name);
    if (value != null) {
      options.put(driverName, value);
    }
  }

  private void resolve(Setting setting) throws ClusterException {
    rename(setting.name, setting.driverName);
    String given = options.remove(setting.driverName);
    String value = given == null ? environment.getOrDefault(setting.variable(), "") : given;
    if (!value.isEmpty()) {
      options.put(
          setting.driverName,
          setting.check(given == null ? setting.variable() : setting.name, value));
    }
  }

  private void chooseMode(Map<String, String> parameters, String defaultMode)
      throws ClusterException {
    String mode = requestedMode(parameters, defaultMode);
    boolean isOptional = MODES.indexOf(mode) < MODES.indexOf("require");
    if (isOptional && "direct".equals(options.get("sslNegotiation"))) {
      throw new ClusterException("sslnegotiation=direct needs sslmode=require or stronger");
    }
    if ("system".equals(options.get("sslrootcert"))) {
      if (!mode.equals("verify-full")) {
        throw new ClusterException("sslrootcert=system needs sslmode=verify-full");
      }
      options.put("sslrootcert", systemBundle());
    }
    if (!isOptional && useFile("sslrootcert", "root.crt")) {
      if (Files.exists(defaultFile("root.crl"))) {
        throw new ClusterException(
            "certificate revocation lists are not supported for the database; remove "
                + defaultFile("root.crl"));
      }
      mode = mode.equals("require") ? "verify-ca" : mode; // as in libpq
    }
    if (!mode.equals(driverDefaultMode()) || options.containsKey("sslmode")) {
      options.put("sslmode", mode);
    }
  }

  private String requestedMode(Map<String, String> parameters, String defaultMode) {
    String mode = options.get("sslmode");
    if (mode != null && parameters.containsKey("sslmode")) {
      return mode;
    }
    if (driverDefaultMode().equals("verify-full")) {
      return "verify-full";
    }
    if ("1".equals(options.get("requiressl"))
        && (mode == null || parameters.containsKey("requiressl"))) {
      return "require";
    }
    return Objects.requireNonNullElse(
        mode, "system".equals(options.get("sslrootcert")) ? "verify-full" : defaultMode);
  }

  /** For the driver, {@code ssl=true} is stricter than for libpq. */
  private String driverDefaultMode() {
    return options.getOrDefault("ssl", "false").matches("(?i)true|") ? "verify-full" : "prefer";
  }

  private String systemBundle() throws ClusterException {
    String named = environment.getOrDefault("SSL_CERT_FILE", "");
    Path bundle = named.isEmpty() ? TrustedCertificates.systemBundle() : Path.of(named);
    if (bundle == null) {
      throw new ClusterException("sslrootcert=system found no CA bundle; set SSL_CERT_FILE");
    }
    return bundle.toString();
  }

  private void chooseClientCertificate() throws ClusterException {
    if ("disable".equals(options.get("sslcertmode"))) {
      options.put("sslcert", "");
      options.put("sslkey", "");
    } else if (!"disable".equals(options.get("sslmode")) && useFile("sslcert", "postgresql.crt")) {
      useFile("sslkey", "postgresql.key");
      Path file = Path.of(Objects.requireNonNull(options.get("sslcert")));
      try (InputStream in = Files.newInputStream(file)) {
        // The driver would assume RSA.
        options.putIfAbsent(
            "pemKeyAlgorithm",
            CertificateFactory.getInstance("X.509")
                .generateCertificate(in)
                .getPublicKey()
                .getAlgorithm());
      } catch (IOException | CertificateException e) {
        throw new ClusterException(
            "cannot read a client certificate for the database from " + file, e);
      }
    }
  }

  /** Falls back to libpq's default file, and returns whether there is a file to use. */
  private boolean useFile(String option, String defaultName) {
    if (Files.exists(defaultFile(defaultName))) {
      options.putIfAbsent(option, defaultFile(defaultName).toString());
    }
    return options.containsKey(option);
  }

  private Path defaultFile(String name) {
    return Path.of(
        environment.getOrDefault("HOME", System.getProperty("user.home")), ".postgresql", name);
  }

  private void limitVersions() throws ClusterException {
    boolean isLimited =
        options.containsKey(TlsVersions.MIN) || options.containsKey(TlsVersions.MAX);
    String standard = LibPQFactory.class.getName();
    if (!options.getOrDefault("sslfactory", standard).equals(standard)
        && (isLimited || options.containsKey("sslrootcert") || options.containsKey("sslcert"))) {
      throw new ClusterException(
          "sslfactory would override the database's other TLS settings; remove it");
    }
    if (isLimited) {
      options.put("sslfactory", TlsVersions.class.getName());
    }
  }
}
