// danfojs takes its statistics from mathjs, half a megabyte that runs at every start. src/frames has all of them but this one.

/** The values that are there most often. */
exports.mode = (values) => {
  const times = new Map();
  for (const value of values) times.set(value, (times.get(value) ?? 0) + 1);
  const most = Math.max(...times.values());
  return [...times.keys()].filter((value) => times.get(value) === most);
};
