@import io.intarsia.server.page.Shown
@param io.intarsia.library.space.ImageSpace space
@param gg.jte.Content name
<tr><td class="name">${name}</td><td class="number" data-label="Exclusive">${Shown.size(space.exclusiveBytes())}</td><td class="number" data-label="Shared">${Shown.size(space.sharedBytes())}</td><td class="number" data-label="Total">${Shown.size(space.totalBytes())}</td></tr>
