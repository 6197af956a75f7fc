package io.intarsia.interop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Headless Chromium with a phone-sized viewport. */
public final class Browser implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_TAB_PRESSES = 60;

  private final ChromeDriver driver;
  private final String server;
  private boolean willReload;

  /**
   * @param server its address, without a slash at the end
   */
  public Browser(String server) {
    this.server = server;
    driver = Chromium.start(Chromium.BINARY, List.of(LogType.BROWSER, LogType.PERFORMANCE));
    driver.manage().timeouts().scriptTimeout(TIMEOUT.multipliedBy(2));
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
  }

  /** Opens the page, and waits until it no longer reloads itself. */
  public void open(String address) {
    driver.get(address.startsWith("http") ? address : server + address);
    await("");
  }

  /** The path and query of the present page. */
  public String path() {
    return Objects.requireNonNull(driver.getCurrentUrl()).substring(server.length());
  }

  /**
   * The visible text. Pages reload themselves, and ChromeDriver reports a read that a navigation
   * interrupts with various errors, some untyped, so the read is repeated on the new page.
   */
  public String text() {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        return driver.findElement(By.tagName("body")).getText();
      } catch (WebDriverException e) {
        if (System.nanoTime() > end) {
          throw e;
        }
        sleep();
      }
    }
  }

  /** Replaces the text of the named field. */
  public void fill(String name, String text) {
    WebElement field = driver.findElement(By.name(name));
    field.clear();
    field.sendKeys(text);
  }

  public String value(String name) {
    return String.valueOf(driver.findElement(By.name(name)).getDomProperty("value"));
  }

  /** The visible text that describes a field, such as its error. */
  public String description(String name) {
    String id = driver.findElement(By.name(name)).getDomAttribute("aria-describedby");
    return driver.findElement(By.id(Objects.requireNonNull(id))).getText();
  }

  /** Runs the body of an asynchronous function that returns an array. */
  public List<String> run(String script, Object... arguments) {
    Object result =
        driver.executeScript(
            "return (async function () {" + script + "})(...arguments)", arguments);
    return ((List<?>) Objects.requireNonNull(result)).stream().map(String::valueOf).toList();
  }

  /** Clicks the button, link or label with this text in the main content. */
  public void click(String text) {
    driver
        .findElement(
            By.xpath(
                "//main//*[self::a or self::button or self::label][normalize-space()='"
                    + text
                    + "']"))
        .click();
  }

  /** Selects the option with this value in the named list. */
  public void choose(String name, String value) {
    driver
        .findElement(By.name(name))
        .findElement(By.cssSelector("[value='" + value + "']"))
        .click();
  }

  /** Presses keys wherever the focus is. */
  public void press(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
  }

  /** Presses Tab until the element with this text or name has the focus. */
  void tabTo(String label) {
    for (int i = 0; i < MAX_TAB_PRESSES; i++) {
      for (String type : List.of("rawKeyDown", "keyUp")) {
        driver.executeCdpCommand(
            "Input.dispatchKeyEvent",
            Map.of("type", type, "key", "Tab", "code", "Tab", "windowsVirtualKeyCode", 9));
      }
      Object isFocused =
          driver.executeScript(
              "const e = document.activeElement;"
                  + "return [e.textContent.trim(), e.name].includes(arguments[0])",
              label);
      if (Boolean.TRUE.equals(isFocused)) {
        return;
      }
    }
    throw new AssertionError("the keyboard does not reach '" + label + "' at " + path());
  }

  /** Follows a link by keyboard, and waits for the expected text. */
  public void follow(String link, String expected) {
    tabTo(link);
    press(Keys.ENTER);
    await(expected);
  }

  /** Waits until the page contains the text, and no longer reloads itself. */
  public void await(String text) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!hasText(text) || willReload()) {
      if (System.nanoTime() > end) {
        String fault = hasText(text) ? "the page still reloads" : "'" + text + "' is not";
        throw new AssertionError(fault + " at " + path() + ":\n" + text());
      }
      sleep();
    }
  }

  /**
   * Whether the latest page came with a Refresh header, as it does while the server is still
   * computing a part of it. A reload would discard the focus, typed text and located elements.
   */
  private boolean willReload() {
    for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
      JsonNode event = JsonMapper.shared().readTree(entry.getMessage()).path("message");
      if (event.path("method").asString().equals("Network.responseReceived")
          && event.at("/params/type").asString().equals("Document")) {
        willReload = event.at("/params/response/headers").has("Refresh");
      }
    }
    return willReload;
  }

  private boolean hasText(String text) {
    return text().contains(text);
  }

  private static void sleep() {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Fetches a URL without navigating, and returns its status and content type. */
  public String answer(String address) {
    return String.valueOf(
        driver.executeAsyncScript(
            "const done = arguments[1];fetch(arguments[0]).then(a => done(a.status + ' ' +"
                + " a.headers.get('Content-Type')), e => done(String(e)))",
            address));
  }

  /** Returns the console messages and the layout and accessibility problems of the current page. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (LogEntry entry : driver.manage().logs().get(LogType.BROWSER)) {
      problems.add("console: " + entry.getMessage());
    }
    Object found =
        driver.executeScript(
            """
            const problems = [];
            const page = document.documentElement;
            if (page.scrollWidth > page.clientWidth) {
              const wide = [...document.querySelectorAll('main *')]
                  .filter(e => e.getBoundingClientRect().right > page.clientWidth && !e.closest('.scroll'));
              problems.push('wider than the window: ' + (wide[0] || page).outerHTML.slice(0, 200));
            }
            for (const field of document.querySelectorAll('input, select, textarea')) {
              if (field.type !== 'hidden' && !field.labels.length && !field.ariaLabel) {
                problems.push('without a label: ' + field.outerHTML);
              }
            }
            for (const control of document.querySelectorAll('a[href], button')) {
              if (!control.textContent.trim() && !control.ariaLabel) {
                problems.push('without a text: ' + control.outerHTML.slice(0, 200));
              }
            }
            if (document.querySelectorAll('h1').length !== 1) {
              problems.push('not one main heading');
            }
            return problems;
            """);
    ((List<?>) Objects.requireNonNull(found)).forEach(each -> problems.add(String.valueOf(each)));
    return problems;
  }

  @Override
  public void close() {
    driver.quit();
  }
}
