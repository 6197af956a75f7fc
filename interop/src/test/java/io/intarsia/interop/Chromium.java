package io.intarsia.interop;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Starts headless Chromium. */
public final class Chromium {
  public static final Path BINARY = Path.of("/usr/bin/chromium");

  private Chromium() {}

  /**
   * @param logTypes the logs to record, from {@link LogType}
   */
  public static ChromeDriver start(Path binary, List<String> logTypes, String... arguments) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(binary.toFile());
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // Each further process costs more CPU time than most pages do.
        "--in-process-gpu",
        "--disable-software-rasterizer",
        "--disable-site-isolation-trials",
        "--enable-features=NetworkServiceInProcess2",
        "--disable-features=BackForwardCache,RenderDocument,SpareRendererForSitePerProcess,"
            + "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI",
        "--no-first-run");
    options.addArguments(arguments);
    LoggingPreferences logs = new LoggingPreferences();
    logTypes.forEach(type -> logs.enable(type, Level.ALL));
    options.setCapability("goog:loggingPrefs", logs);
    return new ChromeDriver(
        new ChromeDriverService.Builder()
            .usingDriverExecutable(new File("/usr/bin/chromedriver"))
            .withEnvironment(Map.of("SE_AVOID_STATS", "true"))
            .build(),
        options);
  }
}
