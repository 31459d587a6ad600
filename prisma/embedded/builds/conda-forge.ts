/** conda-forge's build, fetched with the machine's micromamba. We never install micromamba ourselves. */
import { join } from 'node:path';
import { foldersWith, runQuietly, type Environment, type Fetching, type Source } from './source.ts';
import { builtInMajor } from './version.ts';

/** These could choose other channels, packages or folders. A proxy's settings and certificates still apply. */
const steersMicromamba = /^(?!\w+_SSL_VERIFY$)(CONDA|MAMBA|XDG_)/i;

/** Its first error, which may stand below a heading that ends in a colon. */
const complaint = /^(?:critical|error) +libmamba (?:.*:\n\s*)?(.+)/m;

export const whyNoMicromamba = (env: Environment): string | undefined =>
  foldersWith('micromamba', env).length > 0 ? undefined : 'micromamba is not on PATH';

/** A `Source`'s `fetch` for any package, such as `postgresql=18`. */
export async function installFromCondaForge(
  wanted: string,
  { scratch, place, env, signal }: Fetching,
): Promise<string> {
  const build = join(scratch, 'build');
  const own = Object.fromEntries(Object.entries(env).filter(([name]) => !steersMicromamba.test(name)));
  await runQuietly(
    [
      join(foldersWith('micromamba', env)[0]!, 'micromamba'),
      'create',
      '--yes',
      '--no-rc',
      '--override-channels',
      '--channel',
      'conda-forge',
      // PostgreSQL's programs have their folder written into them, to find their time zone data.
      '--root-prefix',
      join(scratch, 'cache'),
      '--prefix',
      build,
      '--relocate-prefix',
      place,
      wanted,
    ],
    // With this home, it leaves no cache behind and does not join the user's list of environments.
    { cwd: scratch, env: { ...own, HOME: scratch }, signal, complaint },
  );
  return build;
}

export const condaForge: Source = {
  name: 'conda-forge',
  folder: `conda-forge-${builtInMajor}-${process.platform}-${process.arch}`,
  whyUnavailable: whyNoMicromamba,
  fetch: (fetching) => installFromCondaForge(`postgresql=${builtInMajor}`, fetching),
};
