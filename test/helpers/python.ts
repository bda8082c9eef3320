import { UserError } from '../../src/common/errors.js';
import { findPython } from '../../src/setup/pandas.js';

export async function pythonWithPandas(): Promise<string> {
  const python = await findPython();
  if (!python)
    throw new UserError('pandas or scipy was not found. To install them: npm run setup -- --for pandas');
  return python;
}
