import { execa } from 'execa';
import { UserError } from '../common/errors.js';
import type { Requirement } from './satisfy.js';

/** For the test that compares frames with pandas. The environment variable PANDAS_PYTHON can name the Python that has it. */
export const pandas: Requirement = {
  name: 'pandas',
  check: async () => (await findPython()) ?? null,
  packages: async () => ['python3-pandas'],
  fixOrExplain: async (host) => {
    const advice = host.isDebian ? 'sudo apt-get install python3-pandas' : 'python3 -m pip install pandas';
    return `no pandas in ${pythons().join(' or ')}\n${advice}, or set PANDAS_PYTHON to a Python that has it`;
  },
};

export async function pythonWithPandas(): Promise<string> {
  const python = await findPython();
  if (!python) throw new UserError('pandas was not found. To install it: npm run setup -- --for pandas');
  return python;
}

/** apt installs for /usr/bin/python3, which need not be the first Python on the PATH. */
function pythons(): string[] {
  const chosen = process.env['PANDAS_PYTHON'];
  return chosen ? [chosen] : ['/usr/bin/python3', 'python3'];
}

async function findPython(): Promise<string | undefined> {
  // a package that was removed can leave a folder, which Python takes for an empty package without an origin
  const hasPandas = 'import importlib.util as util; assert util.find_spec("pandas").origin';
  for (const python of pythons())
    if (!(await execa(python, ['-c', hasPandas], { reject: false })).failed) return python;
  return undefined;
}
