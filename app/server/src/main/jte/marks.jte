@import io.intarsia.server.page.Mark
@import io.intarsia.server.page.Shown
@param java.util.List<Mark> marks
@param io.intarsia.server.page.PageUrl page
@for(Mark mark : marks)@if(mark.level() != Mark.Level.QUIET)<a class="${mark.cssClass()}" href="${page.toString()}#${mark.anchor()}">${Shown.name(mark.text())}</a> @endif@endfor