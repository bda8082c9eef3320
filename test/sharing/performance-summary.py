"""Recomputes performance_summary.csv from performance.csv by the formulas of docs/reference/statistics.md. Prints the number of rows checked."""

import numpy as np
import pandas as pd
from scipy.stats import t

trials = pd.read_csv("performance.csv").groupby(["setting", "kind"])
summary = pd.read_csv("performance_summary.csv")


def interval(value, error, freedom):
    margin = t.ppf(0.975, freedom) * error
    return [value, np.maximum(0, value - margin), value + margin]


def ratio(x, y):
    common = x.index.intersection(y.index).unique()
    if len(common) >= 2 and x.index.isin(common).mean() >= 0.5:
        x, y = (side.groupby("block_id").mean().loc[common] for side in (x, y))
        r = x.mean() / y.mean()
        return interval(r, (x - r * y).sem() / y.mean(), len(common) - 1)
    r = x.mean() / y.mean()
    a, b = x.sem() ** 2, (r * y.sem()) ** 2
    return interval(r, np.sqrt(a + b) / y.mean(), (a + b) ** 2 / (a**2 / (len(x) - 1) + b**2 / (len(y) - 1)))


def values(setting, row):
    return trials.get_group((setting, row.kind)).set_index("block_id")[row.metric]


for row in summary.itertuples():
    x = values(row.setting, row)
    expected = interval(x.mean(), x.sem(), len(x) - 1)
    expected += [np.nan] * 3 if pd.isna(row.baseline) else ratio(x, values(row.baseline, row))
    if x.isna().any():  # a percentile that falls on failed requests
        expected = [np.nan] * 6
    actual = [row.mean, row.ci_low, row.ci_high, row.ratio, row.ratio_ci_low, row.ratio_ci_high]
    np.testing.assert_allclose(actual, expected, rtol=1e-5, err_msg=str(row))
    np.testing.assert_allclose(row.mean / row.baseline_mean, row.ratio, rtol=1e-5, err_msg=str(row))
print(len(summary))
