"""Writes new keys on a fixed schedule, reads all of them back, and records each request."""
import csv, os, threading, time
import psycopg2

duration, rate, workers = (int(os.environ[f"LOAD_{name}"]) for name in ("DURATION_S", "RATE", "WORKERS"))
rows = [("due_s", "end_s", "outcome", "error", "kind", "key", "value", "final")]


def connect():
    connection = psycopg2.connect(os.environ["PGDATABASE"])
    connection.autocommit = True
    return connection.cursor()


def work(worker, cursor=None):
    for key in range(worker, duration * rate, workers):
        due, outcome, error = start + key / rate, "ok", ""
        time.sleep(max(0, due - time.time()))
        try:
            if time.time() > due + 10: raise TimeoutError("not sent within 10 s")
            cursor = cursor or connect()
            cursor.execute("INSERT INTO kv VALUES (%s, %s)", (key, f"v{key}"))
        except (psycopg2.Error, TimeoutError) as cause:  # it may have happened all the same
            cursor, outcome, error = None, "unknown", str(cause).splitlines()[0]
        rows.append((due, time.time(), outcome, error, "write", key, f"v{key}", ""))


connect().execute("CREATE TABLE kv (key int PRIMARY KEY, value text)")
start = time.time()
threads = [threading.Thread(target=work, args=[worker]) for worker in range(workers)]
for thread in threads: thread.start()
for thread in threads: thread.join()
time.sleep(6)  # the fault is lifted now, and a deposed primary must first step down
due, cursor = time.time(), connect()
cursor.execute("SELECT key, value FROM kv")
found, end = dict(cursor.fetchall()), time.time()
rows += [(due, end, "ok", "", "read", key, found.get(key), True) for key in range(duration * rate)]
with open("/results/requests.csv", "w", newline="") as file: csv.writer(file).writerows(rows)
