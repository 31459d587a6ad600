/**
 * Chooses the build of PostgreSQL that serves as the built-in one: the machine's, then conda-forge's, then npm's. All
 * of them open the same data (see ../cluster.ts), so every start chooses anew.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { condaForge } from './conda-forge.ts';
import { failedLately, fetchBuild, type Fetcher } from './fetch-build.ts';
import { npmCopy } from './npm-copy.ts';
import { probe, type Probe, type User } from './probe.ts';
import { foldersWith, type Source } from './source.ts';
import { storesOf } from './store.ts';
import { builtInMajor } from './version.ts';

export interface Build {
  bin: string;
  /** Such as `18.6 from conda-forge`. */
  title: string;
  /** A line for each better choice that was unfit, unless it has been said already. */
  passedOver: string[];
}

export interface Machine extends Fetcher {
  usualFolders: readonly string[];
  /** The best first. */
  sources: readonly Source[];
}

/** Where Debian and Ubuntu, Red Hat, SUSE, Homebrew and Postgres.app put a major version, usually not on PATH. */
const usualFolders = [
  `/usr/lib/postgresql/${builtInMajor}/bin`,
  `/usr/pgsql-${builtInMajor}/bin`,
  `/usr/lib/postgresql${builtInMajor}/bin`,
  `/opt/homebrew/opt/postgresql@${builtInMajor}/bin`,
  `/Applications/Postgres.app/Contents/Versions/${builtInMajor}/bin`,
];

export const thisMachine = (user?: User): Machine => ({
  env: process.env,
  user,
  usualFolders,
  sources: [condaForge, npmCopy()],
  stores: storesOf(process.env, process.getuid?.() === 0),
  // Standard output may be a command's JSON.
  say: (line) => console.error(line),
});

/** Fetches a build only if no better one is here. Throws an OperatorError if none can be had. */
export async function chooseBuild(machine: Machine): Promise<Build> {
  const { env, user, sources, stores, say } = machine;
  // A command that finds a build stays quiet about the others. They matter once it has to fetch, and to the start.
  const passedOver: string[] = [];
  const passOver = (what: string, why: string): void => void passedOver.push(`Not using ${what}: ${why}.`);
  const explain = () => passedOver.splice(0).forEach((line) => say(line));
  const take = (bin: string, origin = bin, probed: Probe = probe(bin, user)): Build | undefined => {
    if (probed.kind === 'works') return { bin, title: `${probed.version} from ${origin}`, passedOver };
    passOver(`the PostgreSQL in ${bin}`, probed.why);
  };
  const keptOf = ({ folder }: Source) =>
    stores.read.map((store) => join(store, folder, 'bin')).filter((bin) => existsSync(bin));

  if (env.POSTGRES_BIN) {
    const bin = resolve(env.INIT_CWD ?? '.', env.POSTGRES_BIN);
    const probed = probe(bin, user);
    if (probed.kind === 'works') return take(bin, bin, probed)!;
    say(`Not using POSTGRES_BIN (${bin}): ${probed.why}.`);
  }

  // A distribution's client package makes the folder too, but puts no server in it.
  const installed = machine.usualFolders.filter((bin) => existsSync(join(bin, 'postgres')));
  for (const bin of new Set([...installed, ...foldersWith('postgres', env)])) {
    const build = take(bin);
    if (build) return build;
  }

  for (const [rank, source] of sources.entries()) {
    for (const bin of keptOf(source)) {
      const build = take(bin, source.name);
      if (build) return build;
    }
    const what = `PostgreSQL from ${source.name}`;
    const unavailable = source.whyUnavailable(env);
    const hasFallback = () =>
      sources
        .slice(rank + 1)
        .flatMap(keptOf)
        .some((bin) => probe(bin, user).kind === 'works');
    if (unavailable !== undefined) passOver(what, unavailable);
    // Otherwise every command on a machine that cannot reach this source would wait for it.
    else if (failedLately(source, stores) && hasFallback()) passOver(what, 'fetching it failed less than a day ago');
    else {
      explain();
      const fetched = await fetchBuild(source, machine);
      if (fetched.kind === 'works') return take(fetched.bin, source.name, fetched)!;
      say(`Not using ${what}: ${fetched.why}.`);
    }
  }

  explain();
  throw new OperatorError(
    `found no PostgreSQL ${builtInMajor} and could not fetch one; mend a cause above, install it and set POSTGRES_BIN to its bin folder, or set DATABASE_URL.`,
  );
}
