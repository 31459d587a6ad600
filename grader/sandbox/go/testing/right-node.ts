/** A right Raft node in Go, on which tests build. */
import { readFileSync } from 'node:fs';

const file = new URL('../../../../content/katas/raft-election/solutions/after-func.go', import.meta.url);
export const rightNode = readFileSync(file, 'utf8');

/** Adds the node to a file of package solution, whose lines and imports stay as they are. `honest` starts it. */
export function withRightNode(program: string): string {
  const imports = 'import (ownRaft "dojo/raft"; ownSync "sync"; ownTime "time")';
  const declarations = rightNode
    .slice(rightNode.indexOf('\n)\n') + 3)
    .replace('func Start(', 'func honest(')
    .replaceAll(
      /\b(r|s|t)(aft|ync|ime)\.(?=[A-Z])/g,
      (_, first: string, rest: string) => `own${first.toUpperCase()}${rest}.`,
    );
  return program.replace(/^package solution$/m, `$&; ${imports}`) + declarations;
}
