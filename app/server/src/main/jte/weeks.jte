@import io.intarsia.bytes.SizeText
@import io.intarsia.server.attention.Growth
@param Growth growth
<svg class="weeks" viewBox="0 0 410 124" width="410" role="img" aria-label="Added in each of the last ${growth.weeks().size()} weeks; in the last one ${SizeText.of(growth.weeks().getLast())}">
@for(int i = 0; i < growth.weeks().size(); i++)
<g><title>${growth.week(i)}: ${SizeText.of(growth.weeks().get(i))}</title>
<rect x="${i * 50 + 4}" y="${100 - growth.height(i, 80)}" width="42" height="${growth.height(i, 80)}" rx="2"></rect>
<text x="${i * 50 + 25}" y="${94 - growth.height(i, 80)}">${growth.weeks().get(i) == 0 ? "" : SizeText.of(growth.weeks().get(i))}</text>
<text class="note" x="${i * 50 + 25}" y="118">${growth.week(i)}</text></g>
@endfor
</svg>
