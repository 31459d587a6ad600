/** The programs on which a browser and the judge are compared. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { oddHabits } from '#content/katas/idempotent-payments/suite/testing/odd-habits.ts';
import { givenSignatures } from '#content/testing/given-code.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { type Program, solutionsOf } from '#content/testing/solutions.ts';
import { fileNameIn } from '#contract/language/languages.ts';

/** A kata's solutions and starters in TypeScript and JavaScript. */
export function usualPrograms(kata: string): Program[] {
  const cwd = join(import.meta.dirname, '../../../content/katas', kata);
  const starters = (['javascript', 'typescript'] as const).flatMap((language) => {
    const starter = fileNameIn(language, 'starter');
    return [
      { file: fileNameIn(language, 'memory'), language, source: givenSignatures(kata, language) },
      { file: starter, language, source: readFileSync(join(cwd, starter), 'utf8') },
    ];
  });
  return [...solutionsOf(kata), ...starters];
}

export async function oddPrograms(kata: string): Promise<Program[]> {
  const habits = Object.entries(kata === 'idempotent-payments' ? oddHabits : {});
  return [...(await mutantsOf(kata)), ...habits.map(([file, source]) => typescript(file, source))];
}

const typescript = (file: string, source: string): Program => ({ file, source, language: 'typescript' });

const inHandler = (statements: string): Program =>
  typescript(
    statements,
    `export const schema = '', failureModes = [];
export async function handlePayment(request: unknown, environment: any) {
  await environment.sleep(1);
  ${statements}
  return { status: 409, body: {} };
}`,
  );

/** Payment handlers that use the corners of the language and the realm. The browser must play them itself. */
export const corners = [
  'console.log(Math.random(), Date.now(), structuredClone(new Map([[1, new Set([2n])]])), /a/v, environment);',
  'console.log(typeof setTimeout, typeof fetch, typeof postMessage, typeof indexedDB, typeof eval, globalThis.fetch);',
  'try {\nsetTimeout(() => {});\n} catch (error) { console.log(error.message); }',
  'const self = 1, process = (crypto: number) => ({ crypto, self }); console.log(process(2));',
  'type A = {\nb: 1 };\n/* c\n*/ throw new RangeError("boom");',
  '(request as any).nothing.here;',
  'Array.prototype.last = 1;',
  'globalThis.kept = 1;',
  'try { Math.kept = 1; } catch {} try { kept = 1; } catch {} console.log(Math.kept, typeof kept);',
  'const one = new AbortController(); AbortSignal.any([one.signal]).onabort = ({ type }) => console.log(type); one.abort(); one.signal.throwIfAborted();',
  'new Function("")();',
  'console.log(typeof new Map().getOrInsert, typeof Math.sumPrecise, typeof Uint8Array.fromHex);',
  'enum A { B, C = 4, D } enum E { F = "f" } console.log(A, A[5], E.F);',
  'class A { b = 1; c = 2; } class D extends A { b!: number; declare c: number; e?: 1; } console.log(new D());',
  'abstract class A { abstract b: number; abstract c(): void; } class D extends A { get b() { return 1; } } console.log(new D().b);',
  'class A { c = this.b; constructor(private b: number, readonly d = 2) {} } console.log(new A(1));',
  'class A { constructor(public b: number) {} c = 1; } console.log(new A(1));',
  'let n = 0; const again = () => ++n < 5000 && queueMicrotask(again); again(); await environment.sleep(1); console.log(n);',
  'const late = Promise.reject(new Error("caught")); await null; await null; late.catch(() => {});',
  'class A {} class B extends A { c = 1; constructor(public d = 2) { super() } } console.log(new B());',
].map(inHandler);

/** Candidates that leave a rejection unhandled, which an election's world hears. */
export const rejections = [
  'void Promise.reject(new Error("first")); void Promise.reject(new Error("second")); await environment.sleep(1);',
  'void (async () => { await null; throw "text"; })();',
  'void Promise.reject({ message: "plain" });',
  'class Nameless extends Error {} void Promise.reject(new Nameless("own"));',
  'void Promise.reject({ code: 1 });',
  'class Own extends Error { name = "Own"; } void Promise.reject(new Own("own"));',
].map((statements) =>
  typescript(
    statements,
    `export class Candidate {
  constructor(private environment: any) {}
  async start() {
    const { environment } = this;
    await environment.sleep(1);
    ${statements}
  }
  async stop() {}
}`,
  ),
);

/** Handlers that the browser must leave to the server. */
export const uncertain = [
  ...[
    'console.log(new Date(0).getHours());',
    'console.log((1234.5).toLocaleString());',
    'void Promise.reject(new Error("unheard"));',
    'enum A { B = "b", C = B } console.log(A);',
    'let twice; let twice;',
    'await import("node:fs");',
    'console.log(import.meta);',
    `// ${'é'.repeat(40_000)}`,
  ].map(inHandler),
  typescript('top-level await', `await (1); ${inHandler('').source}`),
  typescript('a missing export', 'export const schema = "";'),
];
