import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkText, exportedNames, readContractProblems } from './contract.ts';

const contractOf = (slug: string) => readFileSync(`content/katas/${slug}/api.d.ts`, 'utf8');

describe('a contract’s required names', () => {
  it('a contract requires its values, but not its types', () => {
    expect(exportedNames(contractOf('logical-clocks'))).toEqual(['Process', 'simulate', 'concurrentPairs', 'verify']);
    expect(exportedNames(contractOf('raft-election'))).toEqual(['Node']);
    expect(exportedNames(contractOf('idempotent-payments'))).toEqual(['handlePayment', 'schema', 'failureModes']);
  });
});

describe('the contract check', () => {
  const names = ['Process', 'simulate'];

  it('the contract check has one line per name, after its import', () => {
    expect(checkText('logical-clocks', names).split('\n')).toEqual([
      `import * as solution from './solution';`,
      `export const Process: typeof import('./logical-clocks').Process = solution.Process;`,
      `export const simulate: typeof import('./logical-clocks').simulate = solution.simulate;`,
      '',
    ]);
  });

  it('the editor tells a missing export from one with the wrong type', () => {
    const differs = { code: 2322, line: 1, message: "Type '() => void' is not assignable" };
    const missing = { code: 2339, line: 2, message: "Property 'simulate' does not exist" };
    expect(readContractProblems(names, [differs, missing])).toEqual([
      { kind: 'differs', name: 'Process', message: "Type '() => void' is not assignable" },
      { kind: 'missing', name: 'simulate' },
    ]);
  });

  it('the editor reports every name as missing if the solution exports nothing', () => {
    expect(readContractProblems(names, [{ code: 2306, line: 0, message: 'is not a module' }])).toEqual([
      { kind: 'missing', name: 'Process' },
      { kind: 'missing', name: 'simulate' },
    ]);
  });

  it('the editor reports no contract problem if the language service finds none', () => {
    expect(readContractProblems(names, [])).toEqual([]);
  });
});
