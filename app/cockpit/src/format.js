// Words for counts, ages and messages.

const AGE_FORMAT = new Intl.RelativeTimeFormat('en');

/**
 * @param {number} number
 * @param {string} noun
 */
export function count(number, noun) {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

/**
 * Capitalizes one of the program's messages, unless it may begin with a name.
 * @param {string} message
 */
export function sentence(message) {
  return message.replace(/^(the|there|this|cannot|no|an?|another) /, word => word.charAt(0).toUpperCase() + word.slice(1));
}

/** @param {string} instant */
export function formatAge(instant) {
  const minutes = Math.floor((Date.now() - Date.parse(instant)) / 60_000);
  const hours = Math.floor(minutes / 60);
  if (minutes < 1) {
    return 'just now';
  }
  if (hours < 1) {
    return AGE_FORMAT.format(-minutes, 'minute');
  }
  return hours < 48 ? AGE_FORMAT.format(-hours, 'hour') : AGE_FORMAT.format(-Math.floor(hours / 24), 'day');
}

/**
 * The time until an estimated date, less precise the farther away it is.
 * @param {string} date
 */
export function formatTimeUntil(date) {
  const days = Math.max(1, Math.round((Date.parse(date) - Date.now()) / 86_400_000));
  if (days < 14) {
    return count(days, 'day');
  }
  return days < 70 ? count(Math.round(days / 7), 'week') : count(Math.round(days / 30), 'month');
}
