/** The script of the page on the server. It adds SQL, and asks the server for runs and sections. */
import { byId } from '../../report/browser/dom.js';
import { showPage } from '../../report/browser/page.js';
import { showOverview } from './overview.js';
import { setUpQueryForm } from './query-form.js';
import { post } from './requests.js';

const ask = async (path: string, request = {}) => (await post(path, request)).json();

setUpQueryForm();
byId('reset').onclick = showOverview;
await showPage({
  run: (run) => ask('/run', { run }),
  figuresOf: (run) => ask('/figures', { run }),
  // the page fills from the top, so that nothing moves under the reader's pointer
  sections: async () => {
    byId('ask').click();
    await showOverview();
    return ask('/sections');
  },
});
