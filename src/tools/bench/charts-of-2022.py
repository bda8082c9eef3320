# Draws a chart as in 2022: with matplotlib, from numbers that were typed in, into a PNG file.
import sys

import matplotlib

matplotlib.use("Agg")
import matplotlib.pyplot as plt

OPERATIONS = [154225, 269596, 373455, 445440, 516240, 549462, 559951, 554784, 562905, 545330, 550594, 537948, 524368, 526932, 519645, 505520]
LATENCY = [0.370157, 0.414971, 0.455561, 0.504444, 0.53875, 0.589262, 0.685941, 0.780392, 0.865786, 0.975616, 1.049814, 1.163521, 1.264086, 1.349939, 1.434248, 1.543519]
BARS = {
    "Cpu level": {"Baseline (4 cores)": 562905, "3 cores": 260028, "2 cores": 169137, "1 core": 65772},
    "Memory level": {"Baseline": 562905, "100MB": 560358, "50MB": 497808, "30MB": 381969},
    "Leader throughput": {"Baseline": 562905, "Slow CPU": 65772, "Mem Contention": 497808},
    "Follower throughput": {"Baseline": 562905, "Slow CPU": 532818, "Mem Contention": 547353, "Crash": 520470},
    "Leader latency": {"Baseline": 0.865786, "Slow CPU": 6.672633, "Mem Contention": 0.967998},
    "Follower latency": {"Baseline": 0.865786, "Slow CPU": 0.915429, "Mem Contention": 0.882218, "Crash": 0.931356},
}

title, path = sys.argv[1:]
plt.figure()
if title == "Baseline":
    plt.plot([value / 60 for value in OPERATIONS], LATENCY, marker="o")
    for workers, point in enumerate(zip(OPERATIONS, LATENCY), start=1):
        plt.annotate(str(workers), (point[0] / 60, point[1]), textcoords="offset points", xytext=(5, 5))
    plt.xlabel("Throughput (operations per second)")
    plt.ylabel("Mean latency (ms)")
else:
    is_latency = title.endswith("latency")
    values = [value if is_latency else value / 60 for value in BARS[title].values()]
    bars = plt.bar(list(BARS[title]), values)
    plt.bar_label(bars, fmt="%.2f")
    plt.ylabel("Mean latency (ms)" if is_latency else "Throughput (operations per second)")
plt.title(title)
plt.savefig(path)
