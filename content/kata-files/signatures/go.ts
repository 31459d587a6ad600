/**
 * Derives the signatures in Go from starter.go, because a Go contract cannot declare what the learner defines. They are
 * its exported declarations, and the structs that have methods.
 */
import { indented, spaced, textOf } from '../../families/folder/contracts/layout.ts';
import type { Declared } from './declared.ts';

/** What a function returns if its result's zero value would be wrong. */
const fieldsByResult: Record<string, string> = {
  'raft.Status': 'Persistent: raft.Persistent{VotedFor: raft.None}',
  'redis.Response': 'Status: 503',
  'dynamodb.Response': 'Status: 503',
};

export function goSignatures({ starter, isAsked }: Declared): string {
  const declarations = starter.split(/^(?=import|type|func|const|var)/m).map((text) => text.trimEnd());
  const exported = declarations.flatMap((declaration) => {
    const [, keyword, receiver, name] = /^(func|const|var) (?:\(\w+ \*(\w+)\) )?([A-Z]\w*)/.exec(declaration) ?? [];
    if (name === undefined || !isAsked(receiver ?? name)) return [];
    return keyword === 'func' ? emptyFunction(declaration, receiver !== undefined) : declaration.replace(/\n\s*/, '');
  });
  const used = exported.join('\n');
  const structs = declarations
    .filter((declaration) => used.includes(`*${/^type (\w+) struct/.exec(declaration)?.[1]})`))
    .map((struct) => withUsedFields(struct, used));
  const imports = declarations.find((declaration) => declaration.startsWith('import'))!;
  return textOf(spaced('package solution', withUsedImports(imports, used), ...structs, ...exported));
}

function emptyFunction(source: string, isMethod: boolean): string {
  const [, head, result, body] = /^([^{]*\) (?:([\w.]+) )?)\{([^]*)\}$/.exec(source)!;
  if (result === undefined) return `${head}{${isMethod ? '' : '\n'}}`;
  const statement =
    /panic\(.*/.exec(body!)?.[0] ??
    // A getter that calls nothing gives nothing away.
    /^\s*(return [\w.]+\{[^(\n]*)\s*$/.exec(body!)?.[1] ??
    `return ${/&\w+(?=\{)/.exec(body!)?.[0] ?? result}{${fieldsByResult[result] ?? ''}}`;
  return `${head}{\n\t${statement}\n}`;
}

function withUsedFields(struct: string, code: string): string {
  const [head, ...lines] = struct.split('\n');
  const fields = lines.filter((line) => code.includes(`.${/^\t(\w+) /.exec(line)?.[1]}`));
  return fields.length > 0 ? [head, ...fields, '}'].join('\n') : head!.replace(' {', '{}');
}

function withUsedImports(imports: string, code: string): string | string[] {
  const paths = imports.match(/".*"/g)!;
  const used = paths.filter((path) => code.includes(`${/(\w+)"/.exec(path)![1]}.`));
  if (used.length === paths.length) return imports;
  if (used.length === 1) return `import ${used[0]}`;
  // The contract comes last, and gofmt sets it apart from the standard packages.
  return ['import (', ...indented('\t', spaced(used.slice(0, -1), used.at(-1))), ')'];
}
