/**
 * The shared libraries that this Node.js has loaded. The official build needs only the system's, but conda-forge's keeps
 * its own beside it. A child gets these files and not their folder, which may hold anything.
 */
import { isAbsolute, normalize } from 'node:path';

let found: string[] | undefined;

/** Absolute paths, by the names under which the loader looks for them. */
export function nodeLibraries(): string[] {
  if (found !== undefined) return found;
  // Otherwise the report asks the name server about every open socket.
  Object.assign(process.report, { excludeNetwork: true });
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  found = sharedObjects.filter((path) => isAbsolute(path) && /\.so(\.|$)/.test(path)).map(normalize);
  return found;
}
