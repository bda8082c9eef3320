/**
 * A call, written for both libraries. `t` is the result of the chain so far, `f` the frame that it began with, and `other` another frame.
 * `NUMBERS` names the columns of plain numbers. For words with a `$`, see `ARGUMENTS`.
 */
export interface Call {
  readonly js: string;
  readonly python: string;
  /** `labels`: each row keeps its label, in any order. `rows`: the same rows in any order, whatever their labels. Default: all is equal. */
  readonly same?: 'labels' | 'rows';
  /** The largest share of the calls with an answer in pandas that may be refused, or warn that they differ. Default: none. */
  readonly refused?: number;
}

const call = (js: string, python: string, options: Omit<Call, 'js' | 'python'> = {}): Call => ({
  js,
  python,
  ...options,
});

/** Makes calls for several methods. `cumSum:cumsum` gives the names in danfojs and in pandas, and one name holds for both. */
const each = (names: string, make: (js: string, python: string) => Call | Call[]) =>
  names.split(' ').flatMap((pair) => make(pair.split(':')[0]!, pair.split(':').at(-1)!));

const ANY_ORDER = { same: 'rows' } as const;
/** Where the labels of two tables differ, pandas fills in gaps, and we may refuse. */
const ALIGNED = { same: 'labels', refused: 0.8 } as const;
const STATISTICS = 'count sum mean median min max std var';
const CUMULATIVE = 'cumSum:cumsum cumMin:cummin cumMax:cummax cumProd:cumprod';
const COMPARISONS = 'lt le gt ge eq ne';
const NUMBERS = 't.loc({ columns: NUMBERS })';

/** These calls keep the columns, so any call can follow them. */
export const STEPS: readonly Call[] = [
  call(
    't.sortValues($column, { ascending: $flag })',
    "t.sort_values($column, ascending=$flag, kind='stable')",
  ),
  call("t.sortValues('score')", "t.sort_values('score', kind='stable')"),
  call('t.sortIndex({ ascending: $flag })', 't.sort_index(ascending=$flag)'),
  call('t.query(t[$number].gt($value))', 't[t[$number] > $value]'),
  call('t.query(f[$number].le($value))', 't.loc[f[$number] <= $value]', { refused: 0.05 }),
  call('t.loc({ rows: f.ok })', 't.loc[f.ok]', { refused: 0.05 }),
  call('t.head($count)', 't.head($count)'),
  call('t.tail($count)', 't.tail($count)'),
  call("t.iloc({ rows: ['1:'] })", 't.iloc[1:]'),
  call('t.dropNa()', 't.dropna()'),
  call('t.resetIndex()', 't.reset_index(drop=True)'),
  call('t.copy()', 't.copy()'),
  call("t.fillNa([$value], { columns: ['ms'] })", "t.fillna({'ms': $value})"),
  call("t.addColumn('ms', f[$small])", 't.assign(ms=f[$small]) if len(t) else t', { refused: 0.3 }),
  call(
    "t.addColumn('ms', t.rolling(2).col(['score']).sum().score_sum)",
    't.assign(ms=t.score.rolling(2).sum())',
  ),
  call(
    "t.addColumn('ms', t.groupby([$key]).col(['level']).cumSum().level_cumsum)",
    't.assign(ms=t.groupby($key)["level"].cumsum())',
  ),
  call('dfd.concat({ dfList: [t, other], axis: 0 })', 'stacked(t, other)'),
  call(
    'dfd.concat({ dfList: [t.query(t.ok), t.query(t.ok.eq(false))], axis: 0 })',
    'pd.concat([t[t.ok], t[~t.ok]])',
  ),
];

const OF_SERIES = [
  ...each(STATISTICS, (name) => call(`t[$number].${name}()`, `t[$number].${name}()`)),
  ...each('min max count nUnique:nunique', (js, py) => call(`t[$instant].${js}()`, `t[$instant].${py}()`)),
  ...each('sum mean', (name) => call(`t.ok.${name}()`, `t.ok.${name}()`)),
  ...each(CUMULATIVE, (js, py) => call(`t[$small].${js}()`, `t[$small].astype(float).${py}()`)),
  ...each('argMax:argmax argMin:argmin', (js, py) =>
    call(`t[$number].${js}()`, `t[$number].${py}() if t[$number].count() else refuse()`),
  ),
  ...each('add sub mul div mod', (name) => [
    call(`t[$number].${name}($value)`, `t[$number].astype(float).${name}($value)`),
    call(`t[$number].${name}(t[$small])`, `t[$number].astype(float).${name}(t[$small])`),
    call(`t[$number].${name}(f[$small])`, `t[$number].astype(float).${name}(f[$small])`, ALIGNED),
  ]),
  ...each(COMPARISONS, (name) => [
    call(`t[$number].${name}($value)`, `t[$number].${name}($value)`),
    call(`t[$number].${name}(f[$small])`, `t[$number].${name}(f[$small])`, ALIGNED),
    call(`t[$instant].${name}($time)`, `t[$instant].${name}(pd.Timestamp($time))`),
    call(`t[$instant].${name}(t.sent_ns)`, `t[$instant].${name}(t.sent_ns)`),
    call(`t[$text].${name}($word)`, `t[$text].${name}($word)`),
  ]),
  ...each('maximum minimum', (name) => [
    call(`t[$number].${name}($value)`, `np.${name}(t[$number], $value)`),
    call(`t[$number].${name}(f[$small])`, `np.${name}(*t[$number].align(f[$small]))`, ALIGNED),
  ]),
  ...each('and:& or:|', (js, py) => [
    call(`t.ok.${js}(t.ms.gt($value))`, `t.ok ${py} (t.ms > $value)`),
    call(`t.ok.${js}(f.ms.gt($value))`, `t.ok ${py} (f.ms > $value)`, ALIGNED),
  ]),
  call('t[$small].pow($count)', 't[$small].astype(float).pow($count)'),
  call('t.done_ns.sub(t.sent_ns)', 't.done_ns - t.sent_ns'),
  call('t.done_ns.sub(f.sent_ns)', 't.done_ns - f.sent_ns', ALIGNED),
  call('t[$number].diff($step)', 't[$number].diff($step)'),
  call('t.done_ns.diff()', 't.done_ns.diff()'),
  call('t.when.diff()', "t.when.diff() / pd.Timedelta('1ms')"),
  call('t[$number].pctChange($step)', 't[$number].pct_change($step, fill_method=None)'),
  call('t[$column].iat($count)', 't[$column].iat[$count]'),
  call('t[$column].iloc([$count, 0])', 't[$column].iloc[[$count, 0]]'),
  call('t[$column].resetIndex()', 't[$column].reset_index(drop=True)'),
  call('t.ms.append([$value], [999])', 'pd.concat([t.ms, pd.Series([$value], [999])])'),
  call("t.level.asType('boolean').dropNa()", 't.level.dropna().astype(bool)'),
  call("t.workers.asType('string')", 't.workers.astype(str)'),
  call('t[$text].str.repeat($count)', 't[$text].str.repeat($count)'),
  call('t[$text].str.lastIndexOf($word)', 't[$text].str.rfind($word)'),
  call("t[$text].str.replace($word, 'X')", "t[$text].str.replace($word, 'X', regex=False)"),
  call('t[$text].str.concat($word, 1)', 't[$text] + $word'),
  call('t[$instant].dt.month()', 't[$instant].dt.month'),
  call('t[$instant].dt.monthName()', 't[$instant].dt.month_name()'),
  call('t[$instant].dt.dayOfWeek()', 't[$instant].dt.dayofweek'),
  call('t[$column].shift($step)', 't[$column].shift($step)'),
  call('t[$number].abs()', 't[$number].abs()'),
  call('t[$number].round($digits)', 't[$number].round($digits)'),
  call('t[$number].quantile($fraction)', 't[$number].quantile($fraction)'),
  call('new dfd.Series(t[$small].mode())', 't[$small].mode()'),
  call('t[$number].describe().iloc([0, 1, 2, 3])', 't[$number].describe().iloc[:4]'),
  call('t[$column].isNa()', 't[$column].isna()'),
  call('t[$column].dropNa()', 't[$column].dropna()'),
  call('t[$number].fillNa($value)', 't[$number].fillna($value)'),
  call('t.node.fillNa($word)', 't.node.fillna($word)'),
  call('t[$small].replace($value, 7)', 't[$small].replace($value, 7)'),
  call('t[$column].unique()', 'pd.Series(t[$column].unique())'),
  call('t[$column].nUnique()', 't[$column].nunique()'),
  call('t[$key].valueCounts()', 't[$key].value_counts()', { same: 'labels' }),
  call("t[$column].dropDuplicates({ keep: 'last' })", "t[$column].drop_duplicates(keep='last')"),
  call(
    't[$column].sortValues({ ascending: $flag })',
    "t[$column].sort_values(ascending=$flag, kind='stable')",
  ),
  call('t.score.argSort().resetIndex()', "t.score.argsort(kind='stable').reset_index(drop=True)"),
  ...each('head tail', (name) => call(`t[$column].${name}($count)`, `t[$column].${name}($count)`)),
  call('t.iloc({ rows: [0, 1, 0] }).query(f.ok)', 't.iloc[[0, 1, 0]].loc[f.ok]', { refused: 0.1 }),
  call('f.query(t.ok)', 'f.loc[t.ok]'),
  call('t[$column].loc(f.ok)', 't[$column].loc[f.ok]', { refused: 0.05 }),
  call('t[$column].loc([$count])', 't[$column].loc[[$count]]'),
  ...each('map apply', (name) =>
    call(`t[$number].${name}((x) => x * 2)`, `t[$number].${name}(lambda x: x * 2)`),
  ),
  call("t.score.asType('int32')", "t.score.astype('int32')"),
  ...each('toUpperCase:upper toLowerCase:lower capitalize trim:strip len', (js, py) =>
    call(`t[$text].str.${js}()`, `t[$text].str.${py}()`),
  ),
  ...each('startsWith:startswith endsWith:endswith includes:contains indexOf:find', (js, py) =>
    call(`t[$text].str.${js}($word)`, `t[$text].str.${py}($word)`),
  ),
  call('t[$text].str.slice(1, $count)', 't[$text].str.slice(1, $count)'),
  ...each('year dayOfMonth:day hours:hour minutes:minute seconds:second dayOfWeekName:day_name()', (js, py) =>
    call(`t[$instant].dt.${js}()`, `t[$instant].dt.${py}`),
  ),
];

const OF_FRAMES = [
  ...each(STATISTICS, (name) =>
    call(`${NUMBERS}.${name}({ axis: $axis })`, `t[NUMBERS].${name}(axis=$axis)`),
  ),
  ...each(CUMULATIVE, (js, py) =>
    call(`${NUMBERS}.${js}({ axis: $axis })`, `t[NUMBERS].astype(float).${py}(axis=$axis)`),
  ),
  call(`${NUMBERS}.diff($step)`, 't[NUMBERS].diff($step)'),
  call(`${NUMBERS}.pctChange($step)`, 't[NUMBERS].pct_change($step, fill_method=None)'),
  call('t.shift($step)', 't.shift($step)'),
  ...each(`add sub mul div mod ${COMPARISONS}`, (name) => [
    call(`${NUMBERS}.${name}($value)`, `t[NUMBERS].astype(float).${name}($value)`),
    call(`${NUMBERS}.${name}(f.ms, { axis: 0 })`, `t[NUMBERS].${name}(f.ms, axis=0)`, ALIGNED),
  ]),
  call(`${NUMBERS}.sub(f.loc({ columns: NUMBERS }))`, 't[NUMBERS] - f[NUMBERS]', ALIGNED),
  call(`${NUMBERS}.sub(${NUMBERS}.mean({ axis: 0 }))`, 't[NUMBERS] - t[NUMBERS].mean()'),
  call(`${NUMBERS}.mode({ axis: 0 })`, 't[NUMBERS].mode().reindex([0]).iloc[0]'),
  call(
    `${NUMBERS}.append([[1, 2, 3, 4]], [999])`,
    'pd.concat([t[NUMBERS], pd.DataFrame([[1, 2, 3, 4]], [999], NUMBERS)])',
  ),
  call(
    "t.loc({ columns: [$text, 'ms'] }).dropNa().getDummies({ columns: [$text] })",
    "pd.get_dummies(t[[$text, 'ms']].dropna(), columns=[$text], dtype=int)",
  ),
  call(`${NUMBERS}.abs()`, 't[NUMBERS].abs()'),
  call(`${NUMBERS}.round($digits)`, 't[NUMBERS].round($digits)'),
  call(`${NUMBERS}.describe().head(4)`, 't[NUMBERS].describe().head(4)'),
  call(`${NUMBERS}.applyMap((x) => x * 2)`, 't[NUMBERS] * 2'),
  call(`${NUMBERS}.apply((row) => row[0] + row[2], { axis: 1 })`, 't.workers + t.ms'),
  call(`${NUMBERS}.transpose()`, 't[NUMBERS].T', { refused: 0.3 }),
  call('t.isNa()', 't.isna()'),
  call('t.nUnique(0)', 't.nunique()'),
  call('t.drop({ columns: [$column] })', 't.drop(columns=[$column])'),
  call('t.drop({ index: [$count] })', 't.drop(index=[$count])'),
  call('t.loc({ rows: [$count, 0], columns: [$column] })', 't.loc[[$count, 0], [$column]]'),
  call('t.iloc({ rows: [$count, 0], columns: [3, 1] })', 't.iloc[[$count, 0], [3, 1]]'),
  call('t.iat($count, 5)', 't.iat[$count, 5]'),
  call('t.at($count, $column)', 't.at[$count, $column]'),
  call("t.rename({ [$column]: 'new' })", "t.rename(columns={$column: 'new'})"),
  call('t.replace($value, 7, { columns: [$small] })', 't.replace({$small: {$value: 7}})'),
  call("t.setIndex({ column: 'score', drop: true })", "t.set_index('score')", { refused: 0.3 }),
];

const GROUPED = 'statistic(t.groupby($keys), $measure, $statistic).reset_index()';
const RIGHT = "other.loc({ columns: [...$keys, 'score'] }).rename({ score: 'theirs' })";

const OF_GROUPS = [
  call('t.groupby($keys).agg({ [$measure]: $statistic })', GROUPED, ANY_ORDER),
  call(
    "t.groupby(['level']).agg({ ms: $statistic })",
    "statistic(t.groupby('level'), 'ms', $statistic).reset_index()",
  ),
  ...each(STATISTICS, (name) =>
    call(`t.groupby($keys).col([$measure]).${name}()`, GROUPED.replace('$statistic', `'${name}'`), ANY_ORDER),
  ),
  ...each(CUMULATIVE, (js, py) =>
    call(`t.groupby($keys).col(['ms']).${js}().ms_${py}`, `t.groupby($keys).ms.${py}()`),
  ),
  ...each('first last', (name) =>
    call(
      `t.groupby($keys).col([$measure]).${name}()`,
      `t.groupby($keys)[$measure].${name}().reset_index()`,
      ANY_ORDER,
    ),
  ),
  call(
    "t.groupby([$key]).agg({ done_ns: 'max' })",
    "statistic(t.groupby($key), 'done_ns', 'max').reset_index()",
    ANY_ORDER,
  ),
  call(
    "t.groupby($keys).col(['ms']).size()",
    "t.groupby($keys).size().rename('applyOps').reset_index()",
    ANY_ORDER,
  ),
  call('t.groupby([$key]).ngroups', 't[$key].nunique()'),
  call("t.groupby(['fault']).getGroup(['pause'])", "t.groupby('fault').get_group('pause')"),
  call(
    "t.groupby([$key]).col(['ms']).apply((group) => group.sum({ axis: 0 }))",
    "t.groupby($key).ms.sum().rename('applyOps').reset_index()",
    { ...ANY_ORDER, refused: 0.3 },
  ),
  call(
    "t.merge(t.groupby($keys).agg({ [$measure]: $statistic }), { on: $keys, how: 'left' })",
    `t.merge(${GROUPED}, on=$keys, how='left')`,
  ),
  ...each('inner left right outer', (how) =>
    call(
      `dfd.merge({ left: t, right: ${RIGHT}, on: $keys, how: '${how}' })`,
      `t.merge(other[[*$keys, 'score']].rename(columns={'score': 'theirs'}), on=$keys, how='${how}')`,
      how === 'left' ? {} : ANY_ORDER,
    ),
  ),
  call('dfd.concat({ dfList: [t.node, f[$number]], axis: 1 })', 'pd.concat([t.node, f[$number]], axis=1)', {
    same: 'labels',
  }),
  call('dfd.concat({ dfList: [t.ms, other[$number]], axis: 0 })', 'stacked(t.ms, other[$number])'),
  call(
    "t.pivot({ index: $index, columns: 'fault', values: $measure, aggregate: $statistic })",
    "statistic(t.groupby([$index, 'fault']), $measure, $statistic).unstack().sort_index(axis=1).reset_index()",
  ),
  call(
    't.resample($span, { on: $instant }).agg({ [$measure]: $statistic })',
    'statistic(t.dropna(subset=[$instant]).set_index($instant).sort_index().resample($span), $measure, $statistic).reset_index()',
  ),
  call(
    "t.rolling($count).agg({ [$small]: $statistic }).drop({ columns: ['row'] })",
    'statistic(t.rolling($count, min_periods=$count), $small, $statistic).to_frame()',
  ),
  call(
    "t.rolling($count, { center: $flag, minPeriods: $digits }).agg({ ms: $statistic }).drop({ columns: ['row'] })",
    "statistic(t.rolling($count, center=$flag, min_periods=$digits), 'ms', $statistic).to_frame()",
  ),
  call(
    't.rolling($count, { on: $column }).agg({ score: $statistic }).drop({ columns: [$column] })',
    "statistic(t.rolling($count, min_periods=$count), 'score', $statistic).to_frame()",
    { refused: 0.7 },
  ),
  ...each('sent_ns when', (on) =>
    call(
      `t.sortValues('${on}').rolling($span, { on: '${on}' }).agg({ ms: $statistic })`,
      `(lambda s: s[['${on}']].assign(**{'ms_' + $statistic: statistic(s.set_index('${on}').rolling($span), 'ms', $statistic).values}))(t.sort_values('${on}', kind='stable'))`,
    ),
  ),
];

/** Each row makes a result of groups from the frame `X`. In pandas, the keys are its labels. */
const RESULTS = [
  ["X.groupby($keys).agg({ score: 'max' })", "statistic(X.groupby($keys), 'score', 'max').to_frame()"],
  [
    "X.pivot({ index: 'workers', columns: 'all', values: 'score', aggregate: 'max' })",
    "statistic(X.groupby('workers'), 'score', 'max').to_frame() if len(X) else refuse()",
  ],
  [
    "X.resample('11s', { on: 'when' }).agg({ score: 'max' })",
    "statistic(X.set_index('when').sort_index().resample('11s'), 'score', 'max').to_frame()",
  ],
] as const;

/** `a` and `b` are results of the same groups, which occur in another order, or of only some of them. */
const BETWEEN_RESULTS = RESULTS.flatMap(([js, python]) => {
  const ours = (frame: string) =>
    js.replace('X', `${frame}.addColumn('all', ${frame}.index.map(() => 'score_max'))`);
  const between = (withJs: string, withPython: string) =>
    call(
      // the pivot of no rows lacks the column, and only `column` refuses that
      `((a, b) => (a.column('score_max'), b.column('score_max'), ${withJs}))(${ours('t')}, ${ours("f.sortValues('score')")})`,
      `(lambda a, b: ${withPython})(${python.replaceAll('X', 't')}, ${python.replaceAll('X', 'f')})`,
      { ...ANY_ORDER, refused: 0.6 },
    );
  const [a, b] = ['a.score_max', 'b.score_max'];
  const columns = "loc({ columns: ['score_max'] })";
  return [
    between(`${a}.sub(${b})`, `${a} - ${b}`),
    between(`${a}.sortValues().ge(${b})`, `${a}.ge(${b})`),
    between(`a.${columns}.sub(b.sortValues('score_max').${columns})`, 'a - b'),
    between(`a.query(${b}.gt(0)).score_max`, `${a}[(${b} > 0).reindex(a.index)]`),
    between(`a.query(${a}.gt(0)).addColumn('b', ${b}).b`, `${b}.reindex(a.index[${a} > 0])`),
  ];
});

/** Makes a change to `c`, a copy of the frame. */
const change = (js: string, python: string): Call => call(`((c) => { ${js}; return c; })(t.copy())`, python);

const CHANGES = [
  change("c['z'] = t[$number].sortValues()", 't.assign(z=t[$number])'),
  change("c['count'] = t[$number].values", 't.assign(count=t[$number].values)'),
  change('c[$small] = $value', 't.assign(**{$small: $value})'),
  change('c[$small].fillNa($value, { inplace: true })', 't.fillna({$small: $value})'),
  change('c[$small].replace($value, 7, { inplace: true })', 't.replace({$small: {$value: 7}})'),
  call('t.sent_ns.map((ns) => BigInt(ns) + 1000000000n)', "t.sent_ns + pd.Timedelta('1s')"),
  call('t.sent_ns.map((ns) => ns + 1e9)', "t.sent_ns + pd.Timedelta('1s')", { refused: 1 }),
  ...each('mean sum', (name) => call(`${NUMBERS}.${name}()`, `t[NUMBERS].${name}()`, { refused: 1 })),
];

export const CALLS: readonly Call[] = [
  ...STEPS,
  ...OF_SERIES,
  ...OF_FRAMES,
  ...OF_GROUPS,
  ...BETWEEN_RESULTS,
  ...CHANGES,
];
