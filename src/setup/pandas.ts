import { execa } from 'execa';
import type { Requirement } from './satisfy.js';

/** For the tests that compare results with pandas and scipy. The environment variable PANDAS_PYTHON can name the Python that has them. */
export const pandas: Requirement = {
  name: 'pandas',
  check: async () => (await findPython()) ?? null,
  packages: async () => ['python3-pandas', 'python3-scipy'],
  fixOrExplain: async (host) => {
    const advice = host.isDebian
      ? 'sudo apt-get install python3-pandas python3-scipy'
      : 'python3 -m pip install pandas scipy';
    return `no pandas with scipy in ${pythons().join(' or ')}\n${advice}, or set PANDAS_PYTHON to a Python that has both`;
  },
};

/** apt installs for /usr/bin/python3, which need not be the first Python on the PATH. */
function pythons(): string[] {
  const chosen = process.env['PANDAS_PYTHON'];
  return chosen ? [chosen] : ['/usr/bin/python3', 'python3'];
}

export async function findPython(): Promise<string | undefined> {
  // a package that was removed can leave a folder, which Python takes for an empty package without an origin
  const hasPandas =
    'import importlib.util as util; assert util.find_spec("pandas").origin and util.find_spec("scipy").origin';
  for (const python of pythons())
    if (!(await execa(python, ['-c', hasPandas], { reject: false })).failed) return python;
  return undefined;
}
