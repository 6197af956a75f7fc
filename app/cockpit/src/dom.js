// Finds and builds elements. Strings always become text, never markup.

/** @typedef {'good' | 'warning' | 'bad' | 'info' | 'neutral'} Tone */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} qualifier the rest of the selector, such as an ID or a class
 * @param {ParentNode} parent
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function find(tag, qualifier, parent = document) {
  const found = parent.querySelector(tag + qualifier);
  if (!found) {
    throw new Error(`the page has no ${tag}${qualifier}`);
  }
  return /** @type {HTMLElementTagNameMap[Tag]} */ (found);
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    created.setAttribute(name, value);
  }
  created.append(...children);
  return created;
}

/**
 * @param {Tone} tone
 * @param {string} text
 */
export function alertBox(tone, text) {
  return element('p', { class: `alert ${tone}` }, text);
}

/** @typedef {Record<string, [Tone, string]>} Badges The tone and the label for each state. */

/**
 * @param {Badges} badges
 * @param {string} state
 */
export function badge(badges, state) {
  const [tone, label] = badges[state] ?? ['warning', state];
  return element('span', { class: `badge ${tone}` }, label);
}

/** @param {string} text */
export function spinner(text) {
  return element('span', {}, element('span', { class: 'spinner' }), text);
}

/** Names the browser's time zone, because the schedule uses the host's. */
const TIME_FORMAT = new Intl.DateTimeFormat(undefined, {
  year: 'numeric',
  month: 'short',
  day: 'numeric',
  hour: 'numeric',
  minute: '2-digit',
  timeZoneName: 'short',
});

/** @param {string} instant */
export function formatTime(instant) {
  return TIME_FORMAT.format(new Date(instant));
}

/**
 * Shows a dialog, and waits until it is closed.
 * @param {HTMLDialogElement} dialog
 */
export async function showDialog(dialog) {
  dialog.showModal();
  await new Promise(resolve => dialog.addEventListener('close', resolve, { once: true }));
}
