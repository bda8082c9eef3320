"""Reads tables and chains of calls as JSON, and prints a line for each chain with the answers of pandas. See frames.pandas.test.ts."""
import json
import sys
import warnings

import numpy as np
import pandas as pd

warnings.simplefilter('ignore')
true, false = True, False  # arguments are written as JSON
NUMBERS = ['workers', 'level', 'ms', 'score']


def column(name, values):
    if name in ('sent_ns', 'done_ns', 'when'):
        return pd.Series([pd.NaT if one is None else pd.Timestamp(int(one)) for one in values], dtype='datetime64[ns]')
    types = {'node': object, 'fault': object, 'ok': bool, 'workers': 'int64'}
    return pd.Series(values, dtype=types.get(name, 'float64'))


def cell(value):
    """Writes instants as digits, durations as nanoseconds, and each kind of missing value as null."""
    if isinstance(value, np.generic):
        value = value.item()
    if value is None or value is pd.NA or value != value:
        return None
    if isinstance(value, pd.Timestamp):
        return str(value.value)
    if isinstance(value, pd.Timedelta):
        return value.value
    return {np.inf: 'Infinity', -np.inf: '-Infinity'}.get(value, value)


def cells(values):
    if values.dtype.kind == 'M':
        return [None if one == pd.NaT.value else str(one) for one in values.values.astype('int64').tolist()]
    return [cell(one) for one in values.tolist()]


def answer(result):
    if isinstance(result, pd.DataFrame):
        return {'labels': cells(result.index), 'columns': {str(name): cells(one) for name, one in result.items()}}
    if isinstance(result, pd.Series):
        return {'labels': cells(result.index), 'columns': {'series': cells(result)}}
    return {'labels': [], 'columns': {'value': [cell(result)]}}


def statistic(groups, name, statistic):
    """Computes a statistic as `agg` does, and names its column as danfojs does."""
    one = groups[name]
    result = one.quantile(float(statistic[1:]) / 100) if statistic[0] == 'p' else getattr(one, statistic)()
    return result.rename(f'{name}_{statistic}')


def stacked(*tables):
    """In danfojs, labels cannot repeat."""
    result = pd.concat(tables)
    return result if result.index.is_unique else result.reset_index(drop=True)


def refuse():
    """For calls to which pandas answers with -1 for “none”."""
    raise ValueError("there is no answer")


def answers(chain, frames):
    names = {'f': frames[chain['table']], 't': frames[chain['table']], 'other': frames[chain['other']]}
    for code in chain['python']:
        try:
            names['t'] = eval(code, {**globals(), **names})
        except Exception as error:
            yield {'error': f'{type(error).__name__}: {error}'}
            return
        yield answer(names['t'])


work = json.load(sys.stdin)
frames = [pd.DataFrame({name: column(name, values) for name, values in table.items()}) for table in work['tables']]
for chain in work['chains']:
    print(json.dumps(list(answers(chain, frames))))
