import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { isToolchainBuilt } from './sandbox/go/toolchain/index.ts';

/** Whether a judge of these katas has all that it needs for a language. Without it, every job is an internal error. */
export const hasToolchain = (language: Language, katas: JudgedKata[]): boolean =>
  language !== 'go' || isToolchainBuilt(katas);
