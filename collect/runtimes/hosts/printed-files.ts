/** Returns a shell command that prints each file after a line with its path, and skips missing files. The paths must not need quoting. */
export const printFilesCommand = (paths: readonly string[]) =>
  paths
    .map((path) => `if text=$(cat ${path} 2>/dev/null); then printf '<file ${path}>\\n%s\\n' "$text"; fi`)
    .join('; ');

/** Parses the output of {@link printFilesCommand}, and returns the content of each file by its path. */
export function parsePrintedFiles(output: string): Map<string, string> {
  const parts = output.split(/^<file (.*)>\n/m).slice(1);
  return new Map(parts.flatMap((path, i) => (i % 2 === 0 ? [[path, parts[i + 1]!] as const] : [])));
}
