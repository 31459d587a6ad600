/**
 * For `constructor(private id)`, esbuild declares the field `id` before all others, but Sucrase only assigns it. A
 * program would see its keys in another order.
 */
import type { ClassBody } from 'acorn';

/** The declarations that Sucrase left out of a class. `code` is its translation of `source`. */
export function parameterFields({ body }: ClassBody, code: string, source: string): string {
  const statements = body.flatMap((member) =>
    member.type === 'MethodDefinition' && member.kind === 'constructor' ? member.value.body.body : [],
  );
  // Sucrase writes each assignment right after a semicolon.
  const names = statements.flatMap(
    ({ start, end }) => /^;this\.(\w+) = \1;$/.exec(code.slice(start - 1, end))?.[1] ?? [],
  );
  return names
    .filter((name) => new RegExp(`\\b(?:public|protected|private|readonly|override)\\s+${name}\\b`).test(source))
    .map((name) => `${name};`)
    .join('');
}
