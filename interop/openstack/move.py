#!/usr/bin/python3
"""move.py SOURCE_URL TARGET_URL: tests move-from-glance between two image services. OS_TOKEN is an administrator's token.

The source is Intarsia in ./check, and Glance in ./check --full. Both services must be empty, and are left empty.
"""
import contextlib
import io
import json
import os
import random
import runpy
import sys
import tempfile
import time
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock
from urllib.request import Request, urlopen

SOURCE, TARGET = sys.argv[1:]
TOKEN = os.environ['OS_TOKEN']
MAIN = runpy.run_path(str(Path(__file__).parent / '../../app/cli/src/package/move-from-glance'))['main']
LARGE = random.Random(1).randbytes(1000) * 2200
SMALL = LARGE[:4096]


def call(service: str, method: str, path: str, body: Any = None) -> Any:
    kind = 'octet-stream' if isinstance(body, bytes) else 'openstack-images-v2.1-json-patch' if method == 'PATCH' else 'json'
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    headers = {'X-Auth-Token': TOKEN, 'Content-Type': 'application/' + kind}
    # Glance ignores this header. With it, a copy cannot get the right time just by being made within the same second.
    headers['X-Intarsia-Created-At'] = '2020-02-03T04:05:06Z'
    with urlopen(Request(f'{service}/v2/images{path}', data, headers, method=method), timeout=300) as response:
        return response.read() if path.endswith('/file') else json.loads(response.read() or 'null')


def create(data: bytes | None = SMALL, /, **properties: Any) -> str:
    """Returns the path of a new image in the source."""
    path = '/' + str(call(SOURCE, 'POST', '', {'disk_format': 'raw', 'container_format': 'bare', 'owner': 'one', **properties})['id'])
    if data is not None:
        call(SOURCE, 'PUT', path + '/file', data)
    return path


def change(service: str, path: str, **values: Any) -> None:
    call(service, 'PATCH', path, [{'op': 'replace', 'path': '/' + key, 'value': value} for key, value in values.items()])


def share(path: str, **members: str) -> None:
    for project, status in members.items():
        call(SOURCE, 'POST', path + '/members', {'member': project})
        call(SOURCE, 'PUT', f'{path}/members/{project}', {'status': status})


def images(service: str) -> list[Any]:
    return [image for hidden in (False, True) for image in call(service, 'GET', f'?visibility=all&os_hidden={hidden}')['images']]


def content(service: str) -> list[Any]:
    """Returns everything that a move must keep, in the order by age."""
    found = images(service)
    for image in found:
        del image['updated_at'], image['virtual_size']
        image['tags'].sort()
        if image['visibility'] == 'shared':
            image['members'] = {each['member_id']: each['status'] for each in call(service, 'GET', f'/{image["id"]}/members')['members']}
        image['data'] = hash(call(service, 'GET', f'/{image["id"]}/file'))
    return found


def move(*options: str, transport: Callable[..., Any] = urlopen) -> tuple[int, str]:
    """Runs the script with its requests going through the transport, and returns its status and output."""
    output = io.StringIO()
    with mock.patch('urllib.request.urlopen', transport), mock.patch('sys.argv', ['move', *options, SOURCE, TARGET]):
        with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
            return MAIN(), output.getvalue()


def stop_after_a_change(request: Request, **options: Any) -> Any:
    response = urlopen(request, **options)
    if request.method != 'GET':
        assert request.full_url.startswith(TARGET)
        response.close()
        raise KeyboardInterrupt
    return response


def stop_during_an_upload(request: Any, **options: Any) -> Any:
    def first_block(blocks: Iterator[bytes]) -> Iterator[bytes]:
        yield next(filter(None, blocks))
        raise KeyboardInterrupt

    if request.method == 'PUT':
        request.data = first_block(request.data)
    return urlopen(request, **options)


def damaging(damage: Callable[[bytes], bytes]) -> Callable[..., Any]:
    def transport(request: Request, **options: Any) -> Any:
        response = urlopen(request, **options)
        if request.method == 'GET' and request.full_url.endswith('/file'):
            response.read = io.BytesIO(damage(response.read())).read
        return response

    return transport


def with_small_pages(request: Request, **options: Any) -> Any:
    if '?' in request.full_url and 'limit=' not in request.full_url:
        request.full_url += '&limit=2'
    return urlopen(request, **options)


class MoveTest(unittest.TestCase):
    maxDiff = None

    def tearDown(self) -> None:
        for service in SOURCE, TARGET:
            for image in images(service):
                change(service, '/' + image['id'], protected=False)
                call(service, 'DELETE', '/' + image['id'])

    def expect(self, result: tuple[int, str], status: int, text: str) -> None:
        self.assertIn(text, result[1])
        self.assertEqual(result[0], status, result[1])

    def move_step_by_step(self, *options: str) -> None:
        for _ in range(100):
            result = move(*options, transport=stop_after_a_change)
            if result[0] != 130:
                break
        self.expect(result, 0, ' 0 failed')
        self.assertEqual(content(TARGET), content(SOURCE))

    def test_keeps_everything_although_interrupted_after_each_step(self) -> None:
        create(name='Débian 13', visibility='public', protected=True, tags=['b', 'a c'], min_ram=512, **{'a/b~c': '', 'hw_disk_bus': 'scsi'})
        share(create(name='shared'), two='accepted', three='rejected', four='pending')
        create(name='hidden', visibility='community', os_hidden=True, owner='two')
        call(SOURCE, 'POST', create(name='deactivated', visibility='community') + '/actions/deactivate')
        create(None, disk_format=None, container_format=None, visibility='private', protected=True)
        create(b'', name='volume snapshot', visibility='private', block_device_mapping='[{"boot_index": 0}]')
        self.move_step_by_step()
        self.assertEqual(len(images(TARGET)), 6)

    def test_names_the_base_of_a_snapshot_before_it_sends_the_data(self) -> None:
        origin = {'base_image_ref': create(None)[1:], 'image_type': 'snapshot'}
        path = create(SMALL, **origin)

        def check_before_the_upload(request: Request, **options: Any) -> Any:
            if request.method == 'PUT':
                self.assertLessEqual(origin.items(), call(TARGET, 'GET', path).items())
            return urlopen(request, **options)

        self.expect(move(transport=check_before_the_upload), 0, '2 copied')

    def test_keeps_the_order_across_pages(self) -> None:
        for _ in range(7):
            create(None, name='backup', visibility='private')
        self.expect(move(transport=with_small_pages), 0, '7 copied, 0 unchanged')
        self.assertEqual(content(TARGET), content(SOURCE))

    def test_never_accepts_partial_or_damaged_data(self) -> None:
        path = create(LARGE, visibility='public')
        cases: list[tuple[Callable[..., Any], int, str]] = [
            (stop_during_an_upload, 130, 'interrupted'),
            (damaging(lambda data: data[:-1]), 1, 'bytes instead of'),
            (damaging(lambda data: data[::-1]), 1, "does not match the image's hash")]
        for transport, status, text in cases:
            self.expect(move(transport=transport), status, text)
            deadline = time.monotonic() + 60
            while (copy := call(TARGET, 'GET', path))['status'] == 'saving' and time.monotonic() < deadline:
                time.sleep(0.02)
            self.assertEqual((copy['status'], copy['visibility']), ('queued', 'private'))
        self.move_step_by_step()

    def test_overwrites_finished_copies_only_on_request(self) -> None:
        shared, queued, deleted = create(note='old'), create(None), create(None, name='deleted')
        share(shared, two='accepted')
        self.expect(move(), 0, '3 copied')
        call(SOURCE, 'PATCH', shared, [{'op': 'remove', 'path': '/note'}])
        call(SOURCE, 'DELETE', shared + '/members/two')
        share(shared, three='accepted')
        change(SOURCE, shared, owner='four')
        call(SOURCE, 'PUT', queued + '/file', SMALL)
        call(SOURCE, 'DELETE', deleted)
        result = move(transport=stop_after_a_change)
        self.expect(result, 1, 'differs in note, owner, members')
        self.expect(result, 1, f'not in Glance: {deleted[1:]} deleted')
        call(TARGET, 'DELETE', deleted)
        self.move_step_by_step('--update')

    def test_leaves_another_image_with_the_same_id_alone(self) -> None:
        path = create()
        call(TARGET, 'POST', '', {'id': path[1:], 'disk_format': 'raw', 'container_format': 'bare'})
        call(TARGET, 'PUT', path + '/file', SMALL[::-1])
        self.expect(move('--update', transport=stop_after_a_change), 1, 'this ID')

    def test_renews_an_expired_token(self) -> None:
        create(None)
        with tempfile.TemporaryDirectory() as directory, mock.patch.dict(os.environ, OS_TOKEN='expired', PATH=directory):
            client = Path(directory, 'openstack')
            client.write_text(f"#!/bin/sh\necho '{TOKEN}'\n")
            client.chmod(0o700)
            self.expect(move(), 0, '1 copied')


unittest.main(argv=sys.argv[:1])
