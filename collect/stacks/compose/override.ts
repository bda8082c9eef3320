import { basename, dirname, relative } from 'node:path';
import { Document, type Node } from 'yaml';
import type { StackFile } from '../../model/stack.js';
import type { Config } from './config.js';
import { neededBy } from './select.js';

/** Settings that a later Compose file can set to a harmless value. It only adds to a list or a mapping, unless it has a tag. */
const HARMLESS: Readonly<Record<string, unknown>> = {
  privileged: false,
  use_api_socket: false,
  network_mode: 'bridge',
  pid: '',
  uts: '',
  userns_mode: '',
  ipc: 'private',
  cgroup: 'private',
  runtime: 'runc',
  'build.privileged': false,
  external: false,
  'ipam.driver': 'default',
};
/** Only some entries of these lists are refused. */
const LISTS = ['cap_add', 'security_opt', 'volumes_from'];
/** No override mends these: it would be another system. Their refusals say what to do. */
const NO_OVERRIDE = /^(scale|deploy\.replicas|links|ipam|file|)$/;
/** The first version of Compose that has both `!reset` and `!override`. */
const HAS_TAGS_SINCE = '2.24.4';

interface Sources {
  readonly stack: StackFile;
  /** The paths of its Compose files. */
  readonly files: readonly string[];
  readonly composeVersion: string;
}

/** Says how to get rid of refusals, each of which begins with its setting, as in `services.db.privileged: …`. */
export function adviceOn(refusals: readonly string[], config: Config, sources: Sources): string[] {
  const settings = refusals.flatMap((refusal) => settingOf(refusal, config) ?? []);
  const { text, hasTags } = overrideOf(settings, config);
  const services = new Set(settings.flatMap(({ kind, name }) => (kind === 'services' ? name : [])));
  return [
    ...(text ? [howToOverride(hasTags, sources), '', text.trimEnd().replace(/^/gm, '  '), ''] : []),
    ...[...services].flatMap((name) => howToLeaveOut(name, config, sources.stack) ?? []),
  ];
}

type Setting = NonNullable<ReturnType<typeof settingOf>>;

function settingOf(refusal: string, config: Config) {
  const [setting = ''] = refusal.split(': ');
  const kind = setting.split('.')[0] as keyof Config;
  // a name may have dots
  const [name] = Object.keys(config[kind] ?? {})
    .filter((one) => `${setting}.`.startsWith(`${kind}.${one}.`))
    .sort((a, b) => b.length - a.length);
  return name === undefined
    ? undefined
    : {
        kind,
        name,
        key: setting.slice(`${kind}.${name}.`.length),
        reason: refusal.slice(setting.length + 1),
      };
}

function overrideOf(settings: readonly Setting[], config: Config) {
  const document = new Document({});
  let hasTags = false;
  const tagged = (tag: string, value: unknown): Node => {
    hasTags = true;
    return Object.assign(document.createNode(value, { flow: true }), { tag });
  };
  for (const { kind, name, key } of settings) {
    const isFile = kind === 'secrets' || kind === 'configs';
    if (isFile || NO_OVERRIDE.test(key)) continue;
    const isRefused = (entry = '') =>
      settings.some((one) => one.name === name && one.key === key && one.reason.startsWith(` ${entry} `));
    const service = config.services[name]!;
    const [, network, last] = /^networks\.(.+)\.(\w+)$/.exec(key) ?? [];
    const path = network ? ['networks', network, last] : key.replace(/^(p\w+_st\w+)\..*/, '$1').split('.');
    const set = (value: unknown) => document.setIn([kind, name, ...path], value);
    if (key in HARMLESS) set(HARMLESS[key]);
    else if (key === 'driver') set(kind === 'networks' ? 'bridge' : 'local');
    else if (key === 'volumes') {
      // mounts are merged by their target, so a new, empty volume takes the place of each
      const mounts = service.volumes!.filter(({ source, target }) => isRefused(source) || isRefused(target));
      set(
        document.createNode(
          mounts.map(({ target }) => target),
          { flow: true },
        ),
      );
    } else if (LISTS.includes(key)) {
      const kept = (service[key] as string[]).filter((entry) => !isRefused(entry));
      set(tagged('!override', kept));
    } else set(tagged('!reset', null));
  }
  return { text: Object.keys(document.toJSON()).length > 0 ? String(document) : '', hasTags };
}

function howToOverride(hasTags: boolean, { stack, files, composeVersion }: Sources): string {
  const isTooOld = composeVersion.localeCompare(HAS_TAGS_SINCE, 'en', { numeric: true }) < 0;
  if (hasTags && isTooOld)
    return `Compose ${composeVersion} cannot take a setting back in a second file, as ${HAS_TAGS_SINCE} and later can. So make these changes in a copy of the Compose file, where !reset means to remove a setting, and name that copy in \`compose\`:`;
  const names = files.map((file) => relative(dirname(stack.path), file));
  let name = 'isolated.yml';
  while (names.includes(name)) name = name.replace('.yml', '-2.yml');
  const list = [...names, name].map((one) => `'${one}'`).join(', ');
  return `Save this as ${name} beside ${basename(stack.path)}, and give the stack the field compose: [${list}]`;
}

function howToLeaveOut(name: string, { services }: Config, { description }: StackFile): string | undefined {
  const { nodes, proxies, load } = description;
  if ([...nodes, ...proxies, load?.service].includes(name)) return undefined;
  const users = Object.keys(services).filter((other) => neededBy(services[other]!).includes(name));
  if (users.length > 0)
    return `${name} starts even with a profile of its own, because of what depends on it: ${users.join(', ')}`;
  if (services[name]!.profiles?.length) return undefined;
  return `If the test does not need ${name}, leave it out instead, with profiles: [unused]`;
}
