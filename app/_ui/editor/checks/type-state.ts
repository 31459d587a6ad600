/** The language service's latest report on the solution. The editor claims nothing until the service has answered. */
import type { LineCount } from '#content/source/line-count.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import type { ContractProblem } from './contract.ts';
import type { Hindrance } from './inspector.ts';

/** `lines` is the limited function's length, if the checker counts it instead of a worker. */
export type TypeState = { lines?: LineCount } & (
  | { kind: 'starting' }
  /** The server has the checker, and has yet to answer about this text. */
  | { kind: 'checking' }
  | { kind: 'unchecked'; reason: Hindrance }
  /** `problems` counts the checker's marks. `contract` lists the solution's missing or mistyped exports. */
  | { kind: 'ready'; problems: number; contract: readonly ContractProblem[] }
  /** The worker failed to start or died. That is our failure, and the learner can still submit. */
  | { kind: 'unavailable' }
  /** The type checker is not running, but the parser is at work. */
  | { kind: 'syntax-only'; problems: number }
);

const hindrances: Record<Hindrance, string> = {
  offline: 'offline',
  busy: 'server busy',
  'no-worker': 'no compiler running',
  failed: 'our fault',
  'signed-out': 'signed out',
  'too-large': 'too large',
};

/** The status text in the editor's footer. */
export function describeTypes(language: Language, state: TypeState): string {
  const checker = languageTraits[language].name;
  switch (state.kind) {
    case 'starting':
      return `${checker} starting`;
    case 'checking':
      return `${checker} checking`;
    case 'unchecked':
      return `${checker} not checked: ${hindrances[state.reason]}`;
    case 'ready':
      return `${checker} ready, ${counted(state.problems, 'problem')}`;
    case 'syntax-only':
      return `${checker} syntax only, ${counted(state.problems, 'problem')}`;
    case 'unavailable':
      return `${checker} unavailable`;
  }
}

/** An attempt from memory may ask for a part of the contract, which is the part that its first text names. */
export function askedBy(starter: string, state: TypeState): TypeState {
  if (state.kind !== 'ready') return state;
  const names = new Set(starter.match(/[\w$]+/g));
  return { ...state, contract: state.contract.filter(({ name }) => names.has(name)) };
}

/** One sentence about the exports, or null if they match the contract. */
export function describeContract(language: Language, state: TypeState): string | null {
  if (state.kind !== 'ready' || state.contract.length === 0) return null;
  const missing = state.contract.filter(({ kind }) => kind === 'missing').map(({ name }) => name);
  const differing = state.contract.filter(({ kind }) => kind === 'differs').map(({ name }) => name);
  const offered = language === 'python' ? 'defined' : 'exported';
  const sentences = [
    missing.length > 0 ? `${list(missing)} ${missing.length === 1 ? 'is' : 'are'} not ${offered} yet` : null,
    differing.length > 0 ? `${list(differing)} ${differing.length === 1 ? 'has' : 'have'} the wrong type` : null,
  ];
  return `Contract: ${sentences.filter((sentence) => sentence !== null).join('; ')}.`;
}

const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
