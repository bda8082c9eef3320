// Fails where what `npm run reproduce` left is not what it should be.
import { reproductionProblems } from '../dist/test/helpers/clusters/reproduced.js';

const wrong = await reproductionProblems('data/quick', 'figures/quick');
if (wrong.length > 0) {
  console.error(wrong.join('\n'));
  process.exitCode = 1;
}
