# peer.py JOB INPUT FILE OUT: the same job with pandas and seaborn.
import pathlib
import sys

import pandas as pd

job, name, file, out = sys.argv[1:]
table = pd.read_csv(file, keep_default_na=False)
if name == "log":
    successes = table[table.outcome == "ok"]


def summarize():
    if name == "log":
        return successes.groupby("kind").latency_ms.agg(["mean", "sem"])
    if name == "series":
        return table.groupby("system").throughput.agg(["mean", "sem"])
    configuration = ["database", "fault", "target_role", "severity", "workers", "batch"]
    return table.groupby(configuration)[["throughput_per_s", "p99_ms"]].agg(["mean", "sem"])


def draw_figure(sns):
    if name == "log":
        rates = successes.groupby([successes.due_s // 1, "kind"]).size().reset_index(name="throughput")
        return sns.relplot(rates, x="due_s", y="throughput", hue="kind", kind="line")
    if name == "series":
        return sns.relplot(table, x="time_s", y="throughput", row="system", kind="line", estimator=None, height=1, aspect=6)
    leader = table[table.target_role != "follower"]
    if name == "runs":
        return sns.catplot(leader, x="throughput_per_s", y="fault", row="database", kind="bar", height=2, aspect=2)
    return sns.relplot(leader, x="batch", y="throughput_per_s", hue="fault", row="database", col="workers", kind="line", height=2)


def draw_plot(sns):
    if name == "log":
        return sns.displot(successes, x="latency_ms", hue="kind", kind="ecdf")
    if name == "series":
        return sns.displot(table, x="throughput", hue="system", kind="ecdf")
    if name == "runs":
        settings = table.assign(setting=table.database + table.fault + table.target_role)
        return sns.catplot(settings, x="throughput_per_s", y="setting", kind="bar")
    healthy = table[table.fault == "none"]
    return sns.relplot(healthy, x="batch", y="throughput_per_s", hue="database", col="workers", kind="line", height=2)


def save(draw, extensions):
    import matplotlib

    matplotlib.use("Agg")
    import seaborn

    picture = draw(seaborn)
    pathlib.Path(out).mkdir()
    for extension in extensions:
        picture.savefig(f"{out}/picture.{extension}", dpi=300)


if job in ("summary", "summarize"):
    print(summarize().to_string())
elif job == "figures":
    save(draw_figure, ["svg", "pdf", "png"])
elif job == "plot":
    save(draw_plot, ["pdf"])
