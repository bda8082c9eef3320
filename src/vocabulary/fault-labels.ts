import { uncapitalize } from '../common/capitalize.js';
import { CONTROL_FAULT, FAULT_KINDS, type FaultKind, faultDescription, NO_FAULT } from './faults.js';

/** Returns the label of a fault, or of several that are joined by `+`. A kind of fault without a description keeps its name. */
export function formatFault(fault: string): string {
  if (fault === NO_FAULT) return 'No fault';
  if (fault === CONTROL_FAULT) return 'Control (no fault)';
  // an imported run has the fault `unknown` if no mapping describes it (see `ingest --mapping`)
  if (fault === 'unknown') return 'Fault not known';
  // in a user's own name, such as `3+3` or `C++ upgrade`, the sign joins no faults
  if (!fault.split('+').every((kind) => faultDescription(kind) || /^[a-z][\w-]+$/.test(kind))) return fault;
  const [first = '', ...others] = fault.split('+').map((kind) => faultDescription(kind)?.label ?? kind);
  return [first, ...others.map(uncapitalize)].join(' and ');
}

/** Returns the words that a fault had before it got another label. For all other faults, these are their present words. */
export function formatFormerFault(fault: string): string {
  return faultDescription(fault)?.formerLabel ?? formatFault(fault);
}

/** A fault, with the details that change its name: whether it was lifted, and whether the node's address disappeared with its process. */
export interface FaultVariant {
  fault: string;
  lifted?: boolean;
  node_address?: string | null;
}

/** Names the variant of a fault: `Crash`, `Crash and restart` if it was lifted, or `Host failure`. */
export function formatFaultVariant(variant: FaultVariant): string {
  return `${formatFaultOrRestart(variant)}${hostSuffix(variant)}`;
}

export function formatFaultOrRestart(variant: FaultVariant): string {
  const { fault, lifted } = variant;
  const label = (lifted && faultDescription(fault)?.liftedLabel) || formatFault(fault);
  const hostLabel = faultDescription(fault)?.hostLabel;
  return hostLabel && losesHost(variant) ? label.replace(formatFault(fault), hostLabel) : label;
}

/** With `node_address: 'goes'`, the address of a node disappears when its process ends. That imitates the loss of the whole host. */
function losesHost({ fault, node_address }: FaultVariant): boolean {
  return faultDescription(fault)?.endsProcess === true && node_address === 'goes';
}

export function hostSuffix(variant: FaultVariant): string {
  return losesHost(variant) && !faultDescription(variant.fault)?.hostLabel ? ' with host failure' : '';
}

/** Returns a label as it is typed in options and scenarios: `host-failure` for `Host failure`. */
export const typedName = (label: string): string => label.toLowerCase().replace(/\W+/g, '-');

/** Returns a fault's label and its former label, as they are typed. */
export const typedLabels = (fault: string): string[] =>
  [formatFault(fault), formatFormerFault(fault)].map(typedName);

/** Returns the kind that has or had this label, in any spelling: `pause` for `freeze`. */
export function kindLabelled(text: string): FaultKind | undefined {
  return FAULT_KINDS.find((kind) => typedLabels(kind).includes(typedName(text.replaceAll('_', ' '))));
}

/** For a fault that somebody else has injected. A former label was not true of our fault, but may be of theirs, as with a slow disk. */
export function kindLabelledToday(text: string): FaultKind | undefined {
  const kind = kindLabelled(text);
  return kind && typedName(formatFault(kind)) === typedName(text.replaceAll('_', ' ')) ? kind : undefined;
}

/** What other people call a fault in the names of their files. */
export const FAULT_WORDS: readonly (readonly [FaultKind, RegExp])[] = [
  ['crash', /^(crash(ed|ing)?|kill(ed)?)$/],
  ['cpu-limit', /^(slow-?cpu|cpu-?(slow|quota|limit)|cpu)$/],
  ['memory-limit', /^mem(ory)?-?(contention|limit|pressure)?$/],
  ['network-delay', /^((net(work)?)?delay|slow-?net(work)?)$/],
  ['network-loss', /^(packet)?loss$/],
  ['network-cut', /^partition(ed)?$/],
];
