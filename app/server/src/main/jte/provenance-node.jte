@import io.intarsia.server.page.PlacedVersion
@param PlacedVersion version
<title>${version.title()}</title><rect class="${version.look()}" x="${version.left()}" y="${version.top()}" width="${version.width()}" height="${version.height()}" rx="5"></rect><text x="${version.left() + 10}" y="${version.top() + 19}">${version.label()}</text><text class="note" x="${version.left() + 10}" y="${version.top() + 35}">${version.note()}</text>
