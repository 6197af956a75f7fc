@import io.intarsia.library.compare.PackageComparison
@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.packages.InstalledPackage
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import io.intarsia.server.page.VersionPair
@import java.util.List
@param Frame frame
@param VersionPair sides
@param PackageComparison packages
@param List<Unexamined> unexamined
@template.layout(frame = frame, content = @`
@template.compare-head(sides = sides, current = "packages")
@template.unexamined(parts = unexamined)
<p>${packages.upgraded().size()} upgraded, ${packages.downgraded().size()} downgraded, <span class="added">${packages.added().size()} added</span>, <span class="removed">${packages.removed().size()} removed</span></p>
<table class="cards">
<thead><tr><th>Package</th><th>Change</th><th>${sides.from()}</th><th>${sides.to()}</th></tr></thead>
<tbody>
@for(PackageComparison.Change change : packages.upgraded())
<tr><td class="name">${Shown.name(change.to().name())}</td><td>upgraded</td><td class="name" data-label="${sides.from()}">${Shown.name(change.from().version())}</td><td class="name" data-label="${sides.to()}">${Shown.name(change.to().version())}</td></tr>
@endfor
@for(PackageComparison.Change change : packages.downgraded())
<tr><td class="name">${Shown.name(change.to().name())}</td><td>downgraded</td><td class="name" data-label="${sides.from()}">${Shown.name(change.from().version())}</td><td class="name" data-label="${sides.to()}">${Shown.name(change.to().version())}</td></tr>
@endfor
@for(InstalledPackage each : packages.added())
<tr class="added"><td class="name">${Shown.name(each.name())}</td><td>added</td><td></td><td>${Shown.name(each.version())}</td></tr>
@endfor
@for(InstalledPackage each : packages.removed())
<tr class="removed"><td class="name">${Shown.name(each.name())}</td><td>removed</td><td>${Shown.name(each.version())}</td><td></td></tr>
@endfor
</tbody>
</table>
`)
