@import io.intarsia.command.notify.Alert
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Paginated
@param Frame frame
@param Paginated<Alert> alerts
@template.layout(frame = frame, content = @`
@template.alert-list(frame = frame, alerts = alerts.items())
@template.pager(part = alerts)
`)
