import { byId } from '../../report/browser/dom.js';
import { showOverview } from './overview.js';
import { setUpQueryForm } from './query-form.js';
import { showRun } from './runs.js';

const showError = (error: Error) => {
  if (error.name === 'AbortError') return; // the user has stopped a download
  byId('page-error').textContent = error.message;
};
addEventListener('error', ({ error }) => showError(error));
addEventListener('unhandledrejection', ({ reason }) => showError(reason));
setUpQueryForm();
byId('reset').onclick = showOverview;
await showRun();
await showOverview();
byId('ask').click();
