// What to write in place of the methods of pandas that frames lack.

/** Each query reads a table `t` with the text column `name`, and the numbers `x` and `y`. */
export const QUERY_BY_METHOD: Readonly<Record<string, string>> = {
  corr: 'select corr(x, y) from t',
  cov: 'select covar_samp(x, y) from t',
  melt: 'from t unpivot (value for variable in (x, y))',
  isin: "from t where name in ('a', 'b')",
  between: 'from t where x between 1 and 2',
  rolling: 'select *, avg(y) over (order by x rows 2 preceding) as smooth from t',
  transform: 'select *, avg(y) over (partition by name) as group_mean from t',
  rank: 'select *, rank() over (order by y) as rank from t',
  quantile: 'select quantile_cont(y, 0.95) from t',
  nlargest: 'from t order by y desc limit 3',
  nsmallest: 'from t order by y limit 3',
  idxmax: 'select arg_max(name, y) from t',
  idxmin: 'select arg_min(name, y) from t',
  drop_duplicates: 'select distinct * from t',
};

/** Undefined unless SQL replaces the method. */
export function pandasHint(method = ''): string | undefined {
  const name = Object.keys(QUERY_BY_METHOD).find(
    (known) => known.replace('_', '') === method.replace('_', '').toLowerCase(),
  );
  if (!name) return undefined;
  const remark = name === 'rolling' ? ' (a whole frame has it)' : '';
  return `${method} is not available here${remark}. With your frame and columns, write: await sql(\`${QUERY_BY_METHOD[name]}\`, { t: frame })`;
}
