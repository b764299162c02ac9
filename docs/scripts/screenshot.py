"""screenshot.py URL WIDTH,HEIGHT FILE: takes a picture of a page once it has had time to load what it shows."""
import base64
import json
import os
import subprocess
import sys
import tempfile
import time

url, size, file = sys.argv[1:]
width, height = map(int, size.split(","))


def ask(method, session=None, **parameters):
    """Sends a command of Chromium's DevTools protocol, and returns its result."""
    command = {"id": 1, "method": method, "params": parameters} | ({"sessionId": session} if session else {})
    browser.stdin.write(json.dumps(command).encode() + b"\0")
    browser.stdin.flush()
    while True:
        message = json.loads(b"".join(iter(lambda: browser.stdout.read(1) or sys.exit("Chromium has ended."), b"\0")))
        if "id" in message:
            return message["result"]


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
    # Chromium reads commands from descriptor 3, and answers on 4.
    switches = "--headless --hide-scrollbars --force-prefers-reduced-motion --disable-background-networking --remote-debugging-pipe"
    sandbox = "--no-sandbox" if os.getuid() == 0 else ""
    browser = subprocess.Popen(
        f"exec chromium {switches} {sandbox} --user-data-dir={profile} 3<&0 4>&1 >/dev/null 2>&1",
        shell=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    try:
        tab = ask("Target.createTarget", url="about:blank")["targetId"]
        page = ask("Target.attachToTarget", targetId=tab, flatten=True)["sessionId"]
        ask("Emulation.setDeviceMetricsOverride", page, width=width, height=height, deviceScaleFactor=1, mobile=False)
        ask("Page.navigate", page, url=url)
        time.sleep(12)
        with open(file, "wb") as picture:
            picture.write(base64.b64decode(ask("Page.captureScreenshot", page)["data"]))
    finally:
        browser.terminate()
        browser.wait()
