#!/usr/bin/env python3
"""pages.py SMALL LARGE: the size of web pages, and the server's CPU time for them, in two stores of many-images.sh.

Each store is copied, and served with the OpenStack Image API. The pages are read as an administrator, and as an account that may
read all images as @everybody. The exit status is 1 if a page exceeds a limit.
"""
import contextlib
import http.client
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from openstack import PROGRAM, Server, serve

PAGES = ("/", "/images", "/images?mark=fixable&sort=state", "/images?mark=cloud", "/images/base", "/images/base/derived", "/images/image100",
         "/images/image100/1", "/provenance/base/1", "/provenance/image100/1", "/outdated", "/findings", "/activity")
USERS = "administrator", "reader"
MAX_BYTES = 150_000
MAX_RATIO = 3
ROUNDS, REQUESTS = 3, 10


def request(server: Server, token: str, path: str, form: str | None = None) -> tuple[http.client.HTTPResponse, bytes]:
    headers = {"Authorization": "Bearer " + token, "Content-Type": "application/x-www-form-urlencoded"}
    server.connection.request("GET" if form is None else "POST", path, form, headers)
    response = server.connection.getresponse()
    content = response.read()
    if response.status == 429:
        time.sleep(int(response.headers["Retry-After"]))
        return request(server, token, path, form)
    if response.status >= 400:
        sys.exit(f"{path}: {response.status} {content!r}")
    return response, content


def finished_page(server: Server, token: str, path: str) -> bytes:
    """Waits for the page's background work."""
    for _ in range(1000):
        response, content = request(server, token, path)
        if "Refresh" not in response.headers:
            return content
        time.sleep(2)
    sys.exit(f"{path} keeps reloading")


def prepare(original: Path, store: Path) -> dict[str, str]:
    """Returns each user's token."""
    def run(*words: str) -> str:
        return subprocess.run([*PROGRAM, "-q", "--store", str(store), *words], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()

    subprocess.run(["cp", "-a", original, store], check=True)
    password = store.with_suffix(".password")
    password.write_text(os.urandom(16).hex())
    run("user", "add", "administrator", "--administrator", "--password-file", str(password))
    run("user", "add", "reader", "--password-file", str(password))
    return {user: run("token", "create", "pages", "--user", user) for user in USERS}


def measure(original: Path) -> dict[tuple[str, str], tuple[int, float]]:
    """Returns the bytes and milliseconds for each user and page."""
    with contextlib.ExitStack() as stack:
        store = Path(stack.enter_context(tempfile.TemporaryDirectory())) / "store"
        tokens = prepare(original, store)
        server = stack.enter_context(serve(store))
        for image in json.loads(request(server, tokens["administrator"], "/api/images")[1]):
            request(server, tokens["administrator"], f"/images/{image['image']}/access", "who=@everybody&right=read")
        sizes = {(user, page): len(finished_page(server, tokens[user], page)) for user in USERS for page in PAGES}

        def millis(user: str, page: str) -> float:
            return server.mean_millis(lambda: request(server, tokens[user], page), REQUESTS)

        rounds = [{key: millis(*key) for key in sizes} for _ in range(1 + ROUNDS)][1:]  # the first one warms up
    return {key: (size, statistics.median(each[key] for each in rounds)) for key, size in sizes.items()}


def main() -> None:
    small, large = (measure(Path(store)) for store in sys.argv[1:3])
    print("| page | user | KB | CPU ms, small | CPU ms, large | ratio |\n|---|---|--:|--:|--:|--:|")
    failed = False
    for (user, page), (size, millis) in large.items():
        before = small[user, page][1]
        print(f"| `{page}` | {user} | {size / 1000:.0f} | {before:.1f} | {millis:.1f} | {millis / before:.1f} |")
        failed |= size > MAX_BYTES or millis > MAX_RATIO * before
    sys.exit(failed)


if __name__ == "__main__":
    main()
