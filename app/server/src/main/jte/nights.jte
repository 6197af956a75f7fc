@import io.intarsia.library.backup.BackupCheck
@param io.intarsia.server.start.Nights nights
@param io.intarsia.library.backup.BackupStatus vm
!{var outcomes = nights.of(vm);}
<svg class="nights" viewBox="0 0 ${10 * outcomes.size()} 20" role="img" aria-label="Last 30 nights:@for(var kind : new java.util.TreeSet<>(outcomes)) ${java.util.Collections.frequency(outcomes, kind)} ${BackupCheck.text(kind)}@endfor">
@for(int i = 0; i < outcomes.size(); i++)
<path class="${BackupCheck.text(outcomes.get(i))}" d="M${10 * i + 1} 1${outcomes.get(i).shape}"><title>Night of ${nights.dates().get(i).toString()}: ${BackupCheck.text(outcomes.get(i))}</title></path>
@endfor
</svg>
