# first-plot.py KERNEL CELL...: prints the seconds that the cells take in a new kernel, after the user has read for a while.
import sys
import time

from jupyter_client.manager import start_new_kernel

READING_S = 5

kernel, *cells = sys.argv[1:]
manager, client = start_new_kernel(kernel_name=kernel, startup_timeout=120)
try:
    time.sleep(READING_S)
    start = time.monotonic()
    for cell in cells:
        reply = client.execute_interactive(cell, timeout=120, output_hook=lambda _: None)["content"]
        if reply["status"] != "ok":
            sys.exit(f"a cell failed: {reply.get('evalue')}")
    print(time.monotonic() - start)
finally:
    client.stop_channels()
    manager.shutdown_kernel(now=True)
