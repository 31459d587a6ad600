import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { userPath } from '#contract/command/user-path.ts';
import { root } from '../build/root.ts';

/** Test runners match paths from the project's root, so this rewrites an argument that is a path from the user's folder. */
export function testFilter(typed: string): string {
  const path = userPath(typed);
  const fromRoot = relative(root, path);
  // A bare word is part of a name, or an option's value.
  const isPath = /[./]/.test(typed) && existsSync(path) && !fromRoot.startsWith('..');
  return isPath && relative(root, userPath('.')) !== '' ? fromRoot : typed;
}
