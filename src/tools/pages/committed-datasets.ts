/** The datasets whose pages show a figure, as paths relative to `data/`. */
export const DATASETS_WITH_FIGURES: readonly string[] = [
  'reference',
  'leader-lost',
  'silent-loss',
  'slow-follower',
  'shipped/databases',
  'shipped/disks',
  'shipped/failover',
  'shipped/severity',
  'shipped/three-systems',
];

/** All datasets in the repository. The npm package contains only `shipped/study`, `shipped/three-systems`, `shipped/2022` and `shipped/example`; the others in `shipped/` are left out despite their path. */
export const COMMITTED_DATASETS: readonly string[] = [
  ...DATASETS_WITH_FIGURES,
  'known-bugs',
  'shipped/example',
  'shipped/2022',
  'shipped/study',
  'shipped/restarts',
];
