/** The script of the page on the server. It adds SQL, and asks the server for runs and sections. */
import { byId } from '../../report/browser/dom.js';
import { showPage } from '../../report/browser/page.js';
import { resetOverview, showOverview } from './overview.js';
import { setUpQueryForm, showQuery } from './query-form.js';
import { post } from './requests.js';
import { setting } from './settings.js';

const ask = async (path: string, request = {}) => (await post(path, request)).json();

/** The server runs one query at a time, and the reader's own may be slow. So it comes last. */
const hasOwnQuery = setting('sql') !== undefined;

setUpQueryForm();
byId('reset').onclick = resetOverview;
await showPage({
  run: (run) => ask('/run', { run }),
  figuresOf: (run) => ask('/figures', { run }),
  // the page fills from the top, so that nothing moves under the reader's pointer
  sections: async () => {
    if (!hasOwnQuery) await showQuery();
    await showOverview();
    return ask('/sections');
  },
});
if (hasOwnQuery) await showQuery();
