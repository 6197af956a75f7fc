package io.intarsia.command.notify;

import io.intarsia.command.terminal.JsonOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The JSON for a webhook. Services that refuse the full document are recognized by their URLs. */
final class WebhookBody {
  private static final String GOOGLE_CHAT = ".*/v1/spaces/[^/]+/messages\\?.*";
  private static final String DISCORD = ".*/api/(v\\d+/)?webhooks/\\d+/[^/?]+(\\?.*)?";
  private static final String TEAMS = ".*/workflows/[^/]+/triggers/manual/paths/invoke.*";
  private static final int MAX_ALERTS = 500;

  /** Discord's limit is 2,000 characters; that of Google Chat is higher. */
  private static final int MAX_CHAT_CHARACTERS = 1990;

  private WebhookBody() {}

  static byte[] of(Message message, String url) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonOutput json = new JsonOutput(bytes)) {
      json.object();
      if (url.matches(GOOGLE_CHAT) || url.matches(DISCORD)) {
        json.put(url.matches(DISCORD) ? "content" : "text", chat(message, MAX_CHAT_CHARACTERS));
      } else {
        full(json, message);
      }
      if (url.matches(TEAMS)) {
        card(json, message);
      }
      json.endObject();
    }
    return bytes.toByteArray();
  }

  private static void full(JsonOutput json, Message message) {
    json.put("title", message.title())
        .put("text", chat(message, Integer.MAX_VALUE))
        .put("test", message.isTest())
        .put("count", message.alerts().size())
        .array("concerns");
    message.alerts().stream()
        .sorted(Comparator.comparing(Alert::kind))
        .limit(MAX_ALERTS)
        .forEach(each ->
            json.object()
                .put("kind", each.kind().word())
                .put("key", each.key())
                .put("subject", each.subject())
                .put("text", each.text())
                .put("command", each.command())
                .put("url", message.address(each.page()))
                .endObject());
    json.endArray();
    if (message.summary() != null) {
      message.summary().json(json);
    }
  }

  /** An Adaptive Card. Unlike a TextBlock, a RichTextBlock does not interpret Markdown. */
  private static void card(JsonOutput json, Message message) {
    json.put("type", "message").array("attachments").object();
    json.put("contentType", "application/vnd.microsoft.card.adaptive").object("content");
    json.put("type", "AdaptiveCard").put("version", "1.2").array("body");
    for (String line : (message.title() + "\n" + message.text()).split("\n+", 0)) {
      json.object().put("type", "RichTextBlock").put("inlines", List.of(line)).endObject();
    }
    json.endArray().endObject().endObject().endArray();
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
