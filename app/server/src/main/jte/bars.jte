@import io.intarsia.server.page.Bar
@import java.util.List
@param List<Bar> bars
@param String label
<table class="bars" aria-label="${label}">
<tbody>
@for(Bar bar : bars)
<tr>
<th scope="row">
@if(bar.address() == null)
${bar.name()}
@else
<a href="${bar.address().toString()}">${bar.name()}</a>
@endif
</th>
<td class="chart"><svg width="100%" height="14" aria-hidden="true"><rect class="track" width="100%" height="14" rx="2"></rect><rect width="${bar.width()}" height="14" rx="2"></rect></svg></td>
<td class="number">${bar.text()}</td>
</tr>
@endfor
</tbody>
</table>
