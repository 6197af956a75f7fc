// Shows the times of backups in the browser's time zone, as the Cockpit page does.
for (const element of document.querySelectorAll('time')) {
  const parts = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d) UTC$/.exec(element.textContent);
  const time = parts && new Date(`${parts[1]}T${parts[2]}Z`);
  if (time?.getTimezoneOffset()) {
    const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString();
    const zone = new Intl.DateTimeFormat(undefined, { timeZoneName: 'short' }).formatToParts(time).find(part => part.type === 'timeZoneName');
    element.title = element.textContent;
    element.textContent = `${local.slice(0, 10)} ${local.slice(11, 16)} ${zone.value}`;
  }
}
