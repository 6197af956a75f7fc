package io.intarsia.command.notify;

import io.intarsia.command.terminal.JsonOutput;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON for a webhook. Services that refuse the full document are recognized by their URLs. */
final class WebhookBody {
  private static final String GOOGLE_CHAT = ".*/v1/spaces/[^/]+/messages\\?.*";
  private static final String DISCORD = ".*/api/(v\\d+/)?webhooks/\\d+/[^/?]+(\\?.*)?";
  private static final String TEAMS = ".*/workflows/[^/]+/triggers/manual/paths/invoke.*";
  private static final int MAX_ALERTS = 500;

  /** Discord's limit is 2,000 characters; that of Google Chat is higher. */
  private static final int MAX_CHAT_CHARACTERS = 1990;

  private WebhookBody() {}

  private record Discord(String content) {}

  private record GoogleChat(String text) {}

  private record Full(
      String title,
      String text,
      boolean test,
      int count,
      List<Concern> concerns,
      Optional<RunSummary.Outline> run,
      Optional<Teams> teamsKeys) {}

  private record Concern(
      String kind,
      String key,
      String subject,
      String text,
      @Nullable String command,
      @Nullable String url) {}

  private record Teams(String type, List<Attachment> attachments) {}

  private record Attachment(String contentType, Card content) {}

  private record Card(String type, String version, List<Block> body) {}

  private record Block(String type, List<String> inlines) {}

  static byte[] of(Message message, String url) {
    return JsonOutput.line(body(message, url)).getBytes(StandardCharsets.UTF_8);
  }

  private static Record body(Message message, String url) {
    if (url.matches(DISCORD)) {
      return new Discord(chat(message, MAX_CHAT_CHARACTERS));
    }
    if (url.matches(GOOGLE_CHAT)) {
      return new GoogleChat(chat(message, MAX_CHAT_CHARACTERS));
    }
    return new Full(
        message.title(),
        chat(message, Integer.MAX_VALUE),
        message.isTest(),
        message.alerts().size(),
        message.alerts().stream()
            .sorted(Comparator.comparing(Alert::kind))
            .limit(MAX_ALERTS)
            .map(each ->
                new Concern(
                    each.kind().word(),
                    each.key(),
                    each.subject(),
                    each.text(),
                    each.command(),
                    message.address(each.page())))
            .toList(),
        Optional.ofNullable(message.summary()).map(RunSummary::outline),
        url.matches(TEAMS) ? Optional.of(card(message)) : Optional.empty());
  }

  /** An Adaptive Card. Unlike a TextBlock, a RichTextBlock does not interpret Markdown. */
  private static Teams card(Message message) {
    List<Block> body =
        Stream.of((message.title() + "\n" + message.text()).split("\n+", 0))
            .map(line -> new Block("RichTextBlock", List.of(line)))
            .toList();
    Card card = new Card("AdaptiveCard", "1.2", body);
    return new Teams(
        "message", List.of(new Attachment("application/vnd.microsoft.card.adaptive", card)));
  }

  /** Users' text goes in a code block that it cannot close, so it creates no mentions or links. */
  private static String chat(Message message, int maxLength) {
    String head = message.title() + "\n```\n";
    String tail = "```\n" + Objects.requireNonNullElse(message.address(List.of()), "");
    String plain = message.text().replace('`', '\'').replace("&", "&amp;");
    plain = plain.replace("<", "&lt;").replace(">", "&gt;");
    int maxTextLength = maxLength - head.length() - tail.length();
    return head
        + (plain.length() > maxTextLength
            ? plain.substring(0, plain.lastIndexOf('\n', maxTextLength) + 1) + "...\n"
            : plain)
        + tail;
  }
}
