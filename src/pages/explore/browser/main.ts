/** The script of the page on the server. It adds SQL, and asks the server for runs and sections. */
import { byId } from '../../report/browser/dom.js';
import { showPage } from '../../report/browser/page.js';
import { resetOverview, showOverview } from './overview.js';
import { startQueryForm } from './query-form.js';
import { post } from './requests.js';

const ask = async (path: string, request = {}) => (await post(path, request)).json();

const queryIsShown = startQueryForm();
byId('reset').onclick = resetOverview;
await showPage({
  run: (run) => ask('/run', { run }),
  figuresOf: (run) => ask('/figures', { run }),
  // the page fills from the top, so that nothing moves under the reader's pointer
  sections: async () => {
    await queryIsShown;
    await showOverview();
    return ask('/sections');
  },
});
