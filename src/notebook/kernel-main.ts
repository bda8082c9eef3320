// Starts the Jupyter kernel. Its only argument is the connection file. Installed kernels name this path.

import { loadCompiler } from '../loader/compiler.js';
import { loadModule, loadProgram } from '../loader/program.js';

const loaded = [loadCompiler(), loadProgram('kernel')];
await loadModule<typeof import('./kernel/server.js')>('notebook/kernel/server.js').warmedUp;
// Jupyter may kill a kernel, so the caches cannot wait for its end
for (const file of loaded) file.storeCache();
