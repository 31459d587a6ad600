/**
 * Vitest runs this before each judge and database test file. These files share a process, so that packages and our
 * lower layers load only once (vitest.config.ts). Each file still gets its own copy of the site's, the worker's and the
 * commands' modules, and none of the previous file's settings.
 */
import { afterAll, vi } from 'vitest';

const environment = { ...process.env };
vi.resetModules();

// Hooks run in reverse order, so this one follows the file's own.
afterAll(() => {
  vi.useRealTimers().unstubAllGlobals().unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
  // The site keeps its connections under these names, where they outlive its modules.
  for (const name of Object.keys(globalThis))
    if (name.startsWith('quorumDojo')) Reflect.deleteProperty(globalThis, name);
});
