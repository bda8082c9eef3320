import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { chromium, type Page } from 'playwright-core';
import { onTestFinished, vi } from 'vitest';
import { installKernel, KERNEL } from '../../../src/notebook/kernel/kernel-spec.js';
import { thisHost } from '../../../src/setup/host.js';
import { inOwnFolder } from '../../../src/setup/jupyter.js';
import { chromiumPath } from '../browser/chromium.js';

export const PATIENCE = { timeout: 300_000, interval: 500 };

/** Opens a notebook of `folder` in JupyterLab in Chromium, without a network. Both end with the test. */
export async function openInJupyterLab(folder: string, notebook: string): Promise<Page> {
  const { url, token } = await startServer(folder);
  const browser = await chromium.launch({
    executablePath: chromiumPath(),
    args: ['--disable-gpu', '--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
    timeout: PATIENCE.timeout,
  });
  onTestFinished(() => browser.close());
  // JupyterLab only draws the cells that are in sight
  const page = await browser.newPage({ viewport: { width: 1300, height: 1800 } });
  page.setDefaultTimeout(PATIENCE.timeout);
  await page.goto(`${url}lab/tree/${notebook}?token=${token}`);
  await page.getByText(`TypeScript (${KERNEL}) | Idle`).waitFor();
  return page;
}

async function startServer(folder: string): Promise<{ url: string; token: string }> {
  const home = join(folder, '.jupyter');
  await installKernel(home);
  const config = {
    ServerApp: { ip: '127.0.0.1', port: 0, allow_root: true, jpserver_extensions: { jupyter_lsp: false } },
    MappingKernelManager: { kernel_info_timeout: PATIENCE.timeout / 1000 },
    // by default, the server asks the internet for news, extensions and updates
    LabApp: {
      news_url: null,
      extension_manager: 'readonly',
      check_for_updates_class: 'jupyterlab.NeverCheckForUpdate',
    },
  };
  writeFileSync(join(home, 'jupyter_server_config.json'), JSON.stringify(config));
  const folders = { JUPYTER_CONFIG_DIR: home, JUPYTER_DATA_DIR: home, JUPYTER_RUNTIME_DIR: home };
  const server = execa('jupyter-lab', ['--no-browser'], {
    cwd: folder,
    env: { ...folders, PATH: inOwnFolder(thisHost()).path },
    forceKillAfterDelay: 60_000,
    reject: false,
  });
  onTestFinished(async () => {
    server.kill();
    await server;
  });
  const infoFile = join(home, `jpserver-${server.pid}.json`);
  await vi.waitUntil(() => existsSync(infoFile) || server.nodeChildProcess.exitCode !== null, PATIENCE);
  if (server.nodeChildProcess.exitCode !== null)
    throw new Error(`JupyterLab did not start:\n${(await server).stderr}`);
  return vi.waitFor(async () => {
    const info = JSON.parse(readFileSync(infoFile, 'utf8'));
    await fetch(`${info.url}api`);
    return info;
  }, PATIENCE);
}
