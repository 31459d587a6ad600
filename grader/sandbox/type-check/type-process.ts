/** One process that checks a suite's types, and its limits. */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../confine/code-paths.ts';
import { type NodeHelper, openNodeHelper } from '../processes/node-helper.ts';
import type { Allowance } from '../processes/watch-process.ts';

export interface TypeQuestion {
  /** Texts by their absolute paths in a folder that does not exist. The first is the one to check. */
  files: [path: string, text: string][];
  /** As in a tsconfig.json at the root of that folder. */
  compilerOptions: object;
  problemsMax: number;
}

export interface TypeProblem {
  line: number;
  message: string;
}

/** It answers null if the compiler threw, as it does when a text nests deeper than the stack reaches. */
export type TypeProcess = NodeHelper<TypeQuestion, TypeProblem[] | null>;

/** An ordinary suite takes about 300 ms. */
export const typeAllowance: Allowance = { cpuMs: 5_000, idleMs: 30_000, memoryMib: 512 };
const childFile = fileURLToPath(new URL('./type-child.ts', import.meta.url));

/** Throws if TypeScript is not installed: the commands for learners do without it. */
export function openTypeProcess(allowance = typeAllowance): TypeProcess {
  const compiler = createRequire(import.meta.url).resolve('typescript');
  const reads = [childFile, packageFile, dirname(dirname(compiler))];
  return openNodeHelper({ name: 'the type checker', args: [childFile, compiler], reads, heapMib: 256 }, allowance);
}
