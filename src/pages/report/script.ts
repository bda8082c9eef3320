import { build } from 'esbuild';
import { licenceNotices } from '../../common/licence-notices.js';
import { packagePath } from '../../common/paths.js';

/** Returns the script with all that it imports, and their licences. */
export async function bundleScript(path: string): Promise<string> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: packagePath('.'),
    metafile: true,
    entryPoints: [packagePath(path)],
    bundle: true,
    minify: true,
    write: false,
    format: 'esm',
    target: 'es2022',
  });
  const notices = licenceNotices(packagePath('.'), Object.keys(metafile.inputs));
  return `${outputFiles[0]!.text}${notices.replace(/^/gm, '// ')}\n`;
}
