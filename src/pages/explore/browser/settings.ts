// The query, its chart and the filters are parameters of the address, so that a reload or a link restores them.

const parameters = new URL(location.href).searchParams;

export function setting(name: string): string | undefined {
  return parameters.get(name) ?? undefined;
}

export function settingList(name: string): string[] {
  return parameters.getAll(name);
}

/** No values remove the setting. */
export function keepSetting(name: string, ...values: readonly unknown[]): void {
  parameters.delete(name);
  for (const value of values) parameters.append(name, String(value));
  writeSoon();
}

/** Browsers limit how often an address may change, and a drag changes a filter all the time. */
const DELAY_MS = 100;
let timer: ReturnType<typeof setTimeout> | undefined;

function writeSoon(): void {
  clearTimeout(timer);
  timer = setTimeout(() => history.replaceState(null, '', `?${parameters}${location.hash}`), DELAY_MS);
}

// “back” returns to another run or section, and leaves the settings as they are
addEventListener('popstate', writeSoon);
