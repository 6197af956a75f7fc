// Uploads a disk image in parts, shows progress, and resumes after interruptions (https://tus.io).
// Without this script the browser submits the file with the form.
'use strict';

const PIECE = 32 * 1024 * 1024;
const VERSION = { 'Tus-Resumable': '1.0.0' };

const form = document.querySelector('form.upload');
const progress = form.querySelector('progress');
const status = form.querySelector('[role=status]');
const button = form.querySelector('button');

/** The server's base path; a reverse proxy may add a prefix. */
const home = new URL('.', form.action).pathname;

const sleep = seconds => new Promise(done => setTimeout(done, seconds * 1000));

/** Uses XMLHttpRequest because fetch does not report upload progress. */
function send(method, address, headers, body, watch) {
  return new Promise((done, fail) => {
    const request = new XMLHttpRequest();
    request.open(method, address);
    Object.entries(headers).forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.onprogress = event => watch && watch(event.loaded);
    request.onload = () => done(request);
    request.onerror = () => fail(new Error('the server cannot be reached'));
    request.send(body);
  });
}

function requireDone(request) {
  if (request.status >= 200 && request.status < 300) {
    return request;
  }
  let message = request.statusText;
  try {
    message = JSON.parse(request.responseText).error.message;
  } catch (e) {
    // not JSON: use the status text
  }
  const error = new Error(message);
  error.isFinal = request.status < 500 && request.status !== 429 && request.status !== 409;
  throw error;
}

/** Returns the URL of an unfinished upload of this file, or creates a new upload. */
async function begin(file, memory) {
  const before = localStorage.getItem(memory);
  if (before) {
    const known = await send('HEAD', before, VERSION);
    if (known.status === 200) {
      return before;
    }
  }
  const made = requireDone(await send('POST', home + 'api/uploads', { ...VERSION, 'Upload-Length': file.size }));
  const address = made.getResponseHeader('Location');
  localStorage.setItem(memory, address);
  return address;
}

function show(done, file) {
  const percent = file.size ? Math.floor(100 * done / file.size) : 100;
  progress.value = percent;
  status.textContent = percent + ' % of ' + (file.size / 1048576).toFixed(0) + ' MiB sent';
}

async function upload(file, address) {
  let failures = 0;
  for (;;) {
    try {
      const place = requireDone(await send('HEAD', address, VERSION));
      let offset = Number(place.getResponseHeader('Upload-Offset'));
      while (offset < file.size) {
        const from = offset;
        const headers = { ...VERSION, 'Upload-Offset': from, 'Content-Type': 'application/offset+octet-stream' };
        const sent = requireDone(
            await send('PATCH', address, headers, file.slice(from, from + PIECE), bytes => show(from + bytes, file)));
        offset = Number(sent.getResponseHeader('Upload-Offset'));
        failures = 0;
      }
      return;
    } catch (error) {
      if (error.isFinal || ++failures > 20) {
        throw error;
      }
      status.textContent = 'Interrupted: ' + error.message + '. Retrying…';
      await sleep(Math.min(30, 2 ** failures));
    }
  }
}

/** Asks the server whether it would accept the form, and shows its messages at the fields. */
async function check(fields, file) {
  const body = new URLSearchParams([...fields].filter(([name]) => name !== 'file'));
  body.set('length', file.size);
  const answer = await send('POST', form.action + '/check', {}, body);
  const page = new DOMParser().parseFromString(answer.responseText, 'text/html');
  for (const error of form.querySelectorAll('.field-error')) {
    error.textContent = page.getElementById(error.id)?.textContent;
    const control = error.parentElement.querySelector('input');
    control.ariaInvalid = error.textContent ? 'true' : null;
    if (error.textContent) {
      control.focus();
    }
  }
  if (answer.status !== 204 && !form.querySelector('[aria-invalid]')) {
    throw new Error(page.querySelector('.problem')?.textContent ?? answer.statusText);
  }
  return answer.status === 204;
}

async function run() {
  const fields = new FormData(form);
  const file = fields.get('file');
  if (!await check(fields, file)) {
    button.disabled = false;
    return;
  }
  progress.hidden = false;
  const memory = ['upload', file.name, file.size, file.lastModified].join(':');
  const address = await begin(file, memory);
  await upload(file, address);
  status.textContent = 'Upload complete. Starting the check-in…';
  const query = new URLSearchParams({ upload: address.split('/').pop() });
  for (const name of ['message', 'derived-from']) {
    if (fields.get(name)) {
      query.set(name, fields.get(name));
    }
  }
  const target = home + 'api/images/' + encodeURIComponent(fields.get('image')) + '?' + query;
  const job = requireDone(await send('POST', target, {}));
  location.assign(home + 'jobs/' + job.getResponseHeader('Location').split('/').pop());
}

form.addEventListener('submit', event => {
  event.preventDefault();
  button.disabled = true;
  status.textContent = '';
  run().catch(error => {
    status.textContent = 'Upload failed: ' + error.message;
    button.disabled = false;
  });
});
