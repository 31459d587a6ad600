/** Compares the Node.js that runs the site and the sandbox with the release that package.json pins. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '#ops/build/root.ts';

interface NodeRelease {
  version: string;
  pinned: string;
  older: boolean;
}

export function nodeRelease(version: string): NodeRelease {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    devDependencies: { node: string };
  };
  const pinned = manifest.devDependencies.node;
  return { version, pinned, older: version.localeCompare(pinned, 'en', { numeric: true }) < 0 };
}

export function nodeReleaseWords({ version, pinned, older }: NodeRelease): string {
  if (!older) return `Node.js ${version} runs the site and the judge.`;
  return [
    `Node.js ${version} is older than the pinned ${pinned}, so it may lack security fixes.`,
    `  Install ${pinned}, or let this machine reach npm’s registry. Then stop the site, delete ${join(root, 'node_modules/node')}, and start it again.`,
  ].join('\n');
}
