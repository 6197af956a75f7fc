package io.intarsia.cockpit;

import io.intarsia.interop.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * The page in its frame of Cockpit's shell. Methods take CSS selectors, and wait for a visible
 * match.
 */
final class Page implements AutoCloseable {
  private static final String ADDRESS = "http://127.0.0.1:9090/intarsia";
  private static final String FRAME = "iframe[name='cockpit1:localhost/intarsia'][data-loaded]";
  private static final String PASSWORD = "correct horse";

  private final ChromeDriver driver;
  private final Layouts layouts;

  /** Starts Chromium in the container's network, where ChromeDriver reaches it through a pipe. */
  Page(Host host, Path directory) throws IOException {
    Path launcher = directory.resolve("chromium");
    Files.writeString(
        launcher,
        "#!/bin/sh\nexec nsenter --net --target="
            + host.pid()
            + " "
            + Chromium.BINARY
            + " \"$@\"\n");
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    driver = Chromium.start(launcher, List.of(LogType.BROWSER), "--remote-debugging-pipe");
    layouts = new Layouts(driver);
  }

  /** Starts a new session. */
  void logIn(String user) {
    driver.manage().deleteAllCookies();
    driver.get(ADDRESS);
    fill("#login-user-input", user);
    fill("#login-password-input", PASSWORD);
    click("#login-button");
    enterFrame();
  }

  void turnOnAdministrativeAccess() {
    driver.switchTo().defaultContent();
    click("button", "Limited access");
    fill("[role=dialog] input[type=password]", PASSWORD);
    click("[role=dialog] button", "Authenticate");
    awaitText("button", "Administrative access");
    enterFrame();
  }

  void reload() {
    driver.navigate().refresh();
    enterFrame();
  }

  void goBack() {
    driver.executeScript("top.history.back()");
  }

  void open(String fragment) {
    driver.get("about:blank"); // a new fragment alone would not load the page again
    driver.get(ADDRESS + fragment);
    enterFrame();
  }

  private void enterFrame() {
    driver.switchTo().frame(find(FRAME));
  }

  WebElement find(String selector) {
    awaitText(selector, "");
    return driver.findElement(By.cssSelector(selector));
  }

  /** The texts of the visible matches, without waiting. */
  List<String> texts(String selector) {
    Object texts =
        driver.executeScript(
            "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility()).map(e => e.innerText)",
            selector);
    return ((List<?>) Objects.requireNonNull(texts)).stream().map(String::valueOf).toList();
  }

  /** Sends the event itself, because the driver would accept the browser's prompt unseen. */
  boolean confirmsLeaving() {
    return Boolean.FALSE.equals(
        driver.executeScript(
            "return dispatchEvent(new Event('beforeunload', {cancelable: true}))"));
  }

  String text(String selector) {
    awaitText(selector, "");
    return String.join("\n", texts(selector));
  }

  void awaitText(String selector, String text) {
    Wait.until(
        selector + " " + text,
        () -> texts(selector).stream().anyMatch(each -> each.contains(text)));
  }

  void fill(String selector, String text) {
    find(selector + ":enabled").sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, text);
  }

  void click(String selector) {
    Wait.until(selector, () -> tryClick(selector, _ -> true));
  }

  private void click(String selector, String text) {
    Wait.until(text, () -> tryClick(selector, element -> element.getText().equals(text)));
  }

  private boolean tryClick(String selector, Predicate<WebElement> condition) {
    try {
      for (WebElement element : driver.findElements(By.cssSelector(selector + ":enabled"))) {
        if (condition.test(element) && element.isDisplayed()) {
          element.click();
          return true;
        }
      }
      return false;
    } catch (StaleElementReferenceException e) {
      // The page rebuilds its table whenever the status changes.
      return false;
    }
  }

  void saveDownloadsIn(Path directory) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
  }

  void checkLayouts(String view) throws IOException {
    layouts.check(view);
  }

  /** The page's errors since the last call, without those of Cockpit's own pages. */
  List<String> consoleErrors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        .filter(message -> message.contains("/intarsia/"))
        .toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
