/** Finds the libraries that our modules use. It reads all their strings, as code also starts and reads files by path. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '#ops/build/root.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const { packages } = JSON.parse(read('package-lock.json'));
const libraries = Object.keys(packages[''].devDependencies);

const commentsAndTypes = /^\s*(\/\/|\/?\*).*|^(import|export) type [^;=]+;/gm;
const ownFile = /(?<=['"])[^'"\s]+\.(tsx?|[cm]js|css)(?=['"])/g;
const library =
  /(?:(?:from |import |(?:import|require|resolve|url\))\(\s*)['"`]|node_modules\/)((?:@[\w-]+\/)?[\w.-]+)/g;
const program = /(?:(?:spawn|exec)\w*\(\s*'|\.bin\/)([\w-]+)/g;

const libraryWith = (bin: string) => libraries.find((name) => packages[`node_modules/${name}`].bin?.[bin]);
const fromRoot = (path: string): string => path.replace(/^#(?=server|ui)/, 'app/_').replace(/^#/, '');

/** Each library, with one file that uses it. The search leaves out the `unused` files. */
export function librariesUsed(entries: string[], unused: string[] = []): Map<string, string> {
  const used = new Map<string, string>();
  const files = new Set(entries);
  for (const file of files) {
    const code = read(file).replace(commentsAndTypes, '');
    const imported = [...code.matchAll(library)].map(([, name]) => name);
    const started = [...code.matchAll(program)].map(([, bin]) => libraryWith(bin!));
    for (const name of [...imported, ...started]) if (name && libraries.includes(name)) used.set(name, file);
    for (const named of code.match(ownFile) ?? [])
      for (const path of [join(dirname(file), named), fromRoot(named)])
        if (
          !files.has(path) &&
          !/^\.|node_modules/.test(path) &&
          !unused.includes(path) &&
          existsSync(join(root, path))
        )
          files.add(path);
  }
  return used;
}
