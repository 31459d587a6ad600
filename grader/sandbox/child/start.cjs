/**
 * Runs child.ts, which the parent has bundled and sends before its first request. This process can keep no compiled
 * code, and stripping the types itself would double the cost of its start.
 */
const { readSync } = require('node:fs');
const { pathToFileURL } = require('node:url');
const { compileFunction } = require('node:vm');

const [file, bundleBytes] = process.argv.slice(2);
const code = Buffer.alloc(Number(bundleBytes));
for (let read = 0; read < code.length;) {
  const more = readSync(0, code, read, code.length - read);
  if (more === 0) process.exit(1); // The parent is gone.
  read += more;
}
compileFunction(code.toString(), ['require', 'ownUrl'], { filename: 'bundle' })(require, pathToFileURL(file));
