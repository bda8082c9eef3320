/** An instruction that takes files from an image. The first group is all before the name of the image. */
const USES_IMAGE = /^([ \t]*(?:FROM(?:\s+--\S+)*\s+|(?:COPY|RUN)\s.*?\bfrom=))([^\s,]+)/gim;
const VARIABLE = /\$(?:\{(\w+)(?::?-([^}]*))?\}|(\w+))/g;

/** Returns a Dockerfile in which `replace` has changed the images that it is built from. It gets their names with the arguments filled in. */
export function replaceImages(
  dockerfile: string,
  args: Readonly<Record<string, string | null>>,
  replace: (image: string) => string | undefined,
): string {
  const values = new Map<string, string>();
  const fill = (text: string) =>
    text
      .replace(/["']/g, '')
      .replace(VARIABLE, (_, braced, fallback = '', plain) => values.get(braced ?? plain) || fallback);
  // only the arguments above the first FROM can name an image
  const [head = ''] = dockerfile.split(/^[ \t]*FROM\s/im);
  for (const [, list] of head.matchAll(/^[ \t]*ARG\s+(.*)/gim))
    for (const [, name, value = ''] of list!.matchAll(/(\w+)(?:=(\S*))?/g))
      values.set(name!, args[name!] ?? fill(value));
  const stages = [...dockerfile.matchAll(/^[ \t]*FROM\s.*\sAS\s+(\S+)/gim)];
  return dockerfile.replace(USES_IMAGE, (whole, before, written, at) => {
    const image = fill(written);
    const isStage = stages.some(({ 1: name, index }) => index < at && name!.toLowerCase() === image);
    const replacement = isStage ? undefined : replace(image);
    return replacement ? before + replacement : whole;
  });
}
