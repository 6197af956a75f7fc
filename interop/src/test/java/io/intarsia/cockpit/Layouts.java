package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Checks that a view follows Cockpit's theme and fits the window's width. With {@code
 * -Dintarsia.screenshots=DIR}, it also saves screenshots.
 */
final class Layouts {
  private static final int DESKTOP_PIXELS = 1200;
  private static final int PHONE_PIXELS = 390;
  private static final int HEIGHT_PIXELS = 800;
  private static final String VIEW =
      "const view = document.querySelector('dialog[open]') ?? document.querySelector('main');";

  private final ChromeDriver driver;

  Layouts(ChromeDriver driver) {
    this.driver = driver;
    resize(DESKTOP_PIXELS, HEIGHT_PIXELS);
  }

  void check(String view) throws IOException {
    try {
      check(view + "-dark", "dark", DESKTOP_PIXELS);
      check(view + "-light", "light", DESKTOP_PIXELS);
      check(view + "-phone", "light", PHONE_PIXELS);
    } finally {
      resize(DESKTOP_PIXELS, HEIGHT_PIXELS);
    }
  }

  private void check(String name, String theme, int widthPixels) throws IOException {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
    resize(widthPixels, HEIGHT_PIXELS);
    Wait.until("the theme of " + name, () -> hasBrightText() == theme.equals("dark"));
    int overflowPixels = measure("view.scrollWidth - view.clientWidth");
    String directory = System.getProperty("intarsia.screenshots");
    if (directory != null) {
      resize(widthPixels, HEIGHT_PIXELS + measure("view.scrollHeight - view.clientHeight"));
      Path file = Files.createDirectories(Path.of(directory)).resolve(name + ".png");
      Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }
    assertThat(overflowPixels).as("horizontal overflow of " + name).isZero();
  }

  private boolean hasBrightText() {
    return measure("Number(/[0-9]+/.exec(getComputedStyle(view).color)[0])") > 127;
  }

  private int measure(String expression) {
    return ((Number) Objects.requireNonNull(driver.executeScript(VIEW + "return " + expression)))
        .intValue();
  }

  private void resize(int widthPixels, int heightPixels) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width", widthPixels, "height", heightPixels, "deviceScaleFactor", 1, "mobile", false));
    // The shell resizes the page's frame in an event handler.
    driver.executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
  }
}
