@import io.intarsia.command.notify.Alert
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Paginated
@param Frame frame
@param Paginated<Alert> alerts
@param io.intarsia.server.page.NextSteps steps
@template.layout(frame = frame, content = @`
@template.alert-list(frame = frame, alerts = alerts.items(), steps = steps)
@template.pager(part = alerts)
`)
