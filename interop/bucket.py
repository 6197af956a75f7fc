"""A versioned S3 bucket in memory, for rclone-s3.sh and earlier/stores.py. Usage: bucket.py DIRECTORY

Listens on a free port of the loopback interface, and writes its number to DIRECTORY/port. Requests are logged to
DIRECTORY/requests. The credentials may not create buckets. Three more files in DIRECTORY change the behavior:

lagging    listings show the bucket as it was when this file was last modified
archived   the objects whose keys match the regular expression in this file are in the class GLACIER
no-copy    server-side copies are refused
"""
import hashlib
import io
import re
import sys
import time
from datetime import datetime, timezone
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import NamedTuple, Optional
from urllib.parse import parse_qsl, unquote, urlsplit
from xml.sax.saxutils import escape

CONTROL = Path(sys.argv[1])


class Version(NamedTuple):
    id: str
    time: float
    data: Optional[bytes]  # None for a delete marker
    metadata: list

    def etag(self):
        return '"%s"' % hashlib.md5(self.data).hexdigest()


history = {}  # the versions of each key, the newest first


def storage_class(key):
    rule = CONTROL / 'archived'
    return 'GLACIER' if rule.exists() and re.search(rule.read_text().strip(), key) else 'STANDARD'


def element(name, **children):
    return '<%s>%s</%s>' % (name, ''.join('<%s>%s</%s>' % (k, escape(str(v)), k) for k, v in children.items()), name)


def entry(name, key, version, **more):
    if version.data is not None:
        more.update(Size=len(version.data), ETag=version.etag(), StorageClass=storage_class(key))
    when = datetime.fromtimestamp(version.time, timezone.utc).strftime('%Y-%m-%dT%H:%M:%S.%fZ')
    return element(name, Key=key, LastModified=when, **more)


def listing(query):
    lagging = CONTROL / 'lagging'
    until = lagging.stat().st_mtime if lagging.exists() else time.time()
    prefix, entries, folders = query.get('prefix', ''), [], set()
    for key, versions in sorted(history.copy().items()):
        versions = [version for version in versions if version.time <= until]
        if not key.startswith(prefix) or not versions or (versions[0].data is None and 'versions' not in query):
            continue
        if key <= query.get('start-after', ''):
            continue
        folder, slash, _ = key[len(prefix):].partition('/')
        if slash and query.get('delimiter'):
            folders.add(element('CommonPrefixes', Prefix=prefix + folder + '/'))
        elif 'versions' in query:
            entries += [entry('DeleteMarker' if version.data is None else 'Version', key, version,
                              VersionId=version.id, IsLatest=str(version is versions[0]).lower())
                        for version in versions]
        else:
            entries.append(entry('Contents', key, versions[0]))
    name = 'ListVersionsResult' if 'versions' in query else 'ListBucketResult'
    return '<%s><IsTruncated>false</IsTruncated>%s</%s>' % (name, ''.join(entries + sorted(folders)), name)


def without_chunk_signatures(body):
    chunks, data = io.BytesIO(body), b''
    while length := int(chunks.readline().split(b';')[0], 16):
        data += chunks.read(length)
        chunks.readline()
    return data


class Handler(BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'

    def log_message(self, *_):
        with open(CONTROL / 'requests', 'a') as log:
            print(self.command, self.path, file=log)

    def key(self):
        return unquote(urlsplit(self.path).path).lstrip('/').partition('/')[2]

    def reply(self, status, body=b'', headers=()):
        self.send_response(status)
        for name, value in [('Content-Length', len(body)), *headers]:
            self.send_header(name, value)
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)

    def refuse(self, status, code):
        self.reply(status, element('Error', Code=code, Message=code).encode())

    def add(self, data):
        metadata = [header for header in self.headers.items() if header[0].lower().startswith('x-amz-meta-')]
        version = Version(str(time.time_ns()), time.time(), data, metadata)
        history[self.key()] = [version] + history.get(self.key(), [])
        return version

    def do_GET(self):
        query = dict(parse_qsl(urlsplit(self.path).query, keep_blank_values=True))
        if not self.key():
            return self.reply(200, listing(query).encode())
        version = next((v for v in history.get(self.key(), []) if query.get('versionId', v.id) == v.id), None)
        if version is None or version.data is None:
            return self.refuse(404, 'NoSuchKey')
        if self.command == 'GET' and storage_class(self.key()) == 'GLACIER':
            return self.refuse(403, 'InvalidObjectState')
        if wanted := re.fullmatch(r'bytes=(\d+)-(\d+)', self.headers.get('Range', '')):
            first, last = int(wanted[1]), min(int(wanted[2]), len(version.data) - 1)
            return self.reply(206, version.data[first:last + 1], [('Content-Range', f'bytes {first}-{last}/{len(version.data)}')])
        self.reply(200, version.data, [('ETag', version.etag()), ('x-amz-version-id', version.id),
                                       ('Last-Modified', formatdate(version.time, usegmt=True)), *version.metadata])

    do_HEAD = do_GET

    def do_PUT(self):
        data = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        if self.headers.get('x-amz-content-sha256', '').startswith('STREAMING'):
            data = without_chunk_signatures(data)
        if not self.key():
            return self.refuse(403, 'AccessDenied')
        if 'x-amz-copy-source' in self.headers:
            return self.copy(unquote(self.headers['x-amz-copy-source']).lstrip('/').partition('/')[2])
        self.reply(200, headers=[('ETag', self.add(data).etag())])

    def copy(self, key):
        if (CONTROL / 'no-copy').exists():
            return self.refuse(403, 'AccessDenied')
        source = history.get(key, [None])[0]
        if source is None or source.data is None:
            return self.refuse(404, 'NoSuchKey')
        self.add(source.data).metadata[:] = source.metadata
        self.reply(200, element('CopyObjectResult', ETag=source.etag()).encode())

    def do_DELETE(self):
        self.add(None)
        self.reply(204)


ThreadingHTTPServer.request_queue_size = 64
server = ThreadingHTTPServer(('127.0.0.1', 0), Handler)
(CONTROL / 'port').write_text(str(server.server_port))
server.serve_forever()
