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

/** @param {string} text */
export function hint(text) {
  return element('p', { class: 'hint' }, text);
}

/**
 * @param {string} term
 * @param {(Node | string)[]} description
 */
export function fact(term, ...description) {
  return element('div', {}, element('dt', {}, term), element('dd', {}, ...description));
}

/**
 * @param {Tone} tone
 * @param {string} text
 */
export function label(tone, text) {
  return element('span', { class: `badge ${tone}` }, text);
}

/** @typedef {Record<string, [Tone, string]>} Badges The tone and the label for each state. */

/**
 * @param {Badges} badges
 * @param {string} state
 */
export function badge(badges, state) {
  const [tone, text] = badges[state] ?? ['warning', state];
  return label(tone, text);
}

/** @type {WeakMap<Element, string>} */
const builtFrom = new WeakMap();

/** @param {Element} button */
function identify(button) {
  return `${button.closest('[data-key]')?.getAttribute('data-key')} ${button.className}`;
}

/**
 * Replaces an element's content only if its inputs have changed, because that loses the selection.
 * The focus moves to the button with the same classes, in the row with the same `data-key`.
 * @param {Element} parent
 * @param {unknown[]} inputs
 * @param {() => Node[]} build
 */
export function rebuild(parent, inputs, build) {
  const json = JSON.stringify(inputs);
  if (builtFrom.get(parent) !== json) {
    const focused = document.activeElement;
    const wanted = focused && parent.contains(focused) && identify(focused);
    parent.replaceChildren(...build());
    builtFrom.set(parent, json);
    if (wanted) {
      [...parent.querySelectorAll('button')].find(button => identify(button) === wanted)?.focus({ preventScroll: true });
    }
  }
}

/** Moves the focus to the heading of the current view. */
export function focusHeading() {
  find('h1', ':not([hidden] *)').focus({ preventScroll: true });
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
