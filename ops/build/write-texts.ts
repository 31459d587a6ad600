/** Checks our YAML texts, and writes them as modules. Its argument stands in for content/prose/generated meanwhile. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runCommand } from '#contract/command/failure.ts';
import { root } from './root.ts';
import { moduleSource, readModules } from './texts/modules.ts';

await runCommand(() => {
  for (const [name, values] of Object.entries(readModules(root))) {
    const file = join(process.argv[2]!, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, moduleSource(values));
  }
});
