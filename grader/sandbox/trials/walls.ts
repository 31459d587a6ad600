/** The walls between a submission and the machine, in words for the operator. */
import type { ProbeFacts } from '../child-protocol.ts';
import { readUsage, usageSource } from '../processes/process-usage.ts';
import type { Findings } from './try-walls.ts';

export interface Wall {
  name: string;
  holds: boolean;
  /** One sentence: what was found. */
  note: string;
}

/** Assesses a sandbox process's own report, the trials' findings, and whether this process can watch another. */
export async function describeWalls(facts: ProbeFacts, found: Findings): Promise<Wall[]> {
  const own = await readUsage(process.pid);
  const strangers = facts.environment.filter((name) => name !== 'TZ');
  return [
    {
      name: 'Hardened realm',
      holds: facts.realmHoles.length === 0,
      note:
        facts.realmHoles.length === 0
          ? 'All built-ins are frozen, and strings cannot be evaluated as code.'
          : `Found: ${facts.realmHoles.join(', ')}.`,
    },
    {
      name: 'No credentials',
      holds: strangers.length === 0,
      note:
        strangers.length === 0
          ? 'The sandbox process has only the time zone in its environment.'
          : `Unexpected environment variables: ${strangers.join(', ')}.`,
    },
    {
      name: 'Permission model',
      holds: !facts.mayWrite && !facts.mayStartProcesses,
      note:
        facts.mayWrite || facts.mayStartProcesses
          ? 'The sandbox process can write files or start processes.'
          : 'The sandbox process cannot write files or start processes.',
    },
    wall('Network namespace', found.connected, {
      holds: 'The judge’s processes cannot reach the network, not even this machine.',
      fails: 'The judge’s processes can reach the network, but the isolate inside them cannot.',
    }),
    {
      name: 'Memory limit',
      holds: own !== undefined && own.residentMib > 1,
      note: own
        ? `Resident memory is read from ${usageSource.name} every ${usageSource.pauseMs} ms near the limit.`
        : 'Resident memory cannot be read.',
    },
    {
      name: 'CPU time limit',
      holds: own !== undefined && own.cpuMs > 0,
      note: own
        ? `CPU time is read from ${usageSource.name} every ${usageSource.pauseMs} ms near the limit.`
        : 'CPU time cannot be read.',
    },
    wall('No native code', facts.mayLoadNativeCode || facts.mayWrite, {
      holds: 'The sandbox process has closed Node’s loader of native code, and cannot write a library.',
      fails: 'The sandbox process could write a native library and load it.',
    }),
    ...systemWalls(found),
  ];
}

/** The walls that remain if native code runs in a child. */
function systemWalls({ privileges, signalled, read, wrote, parser }: Findings): Wall[] {
  const uid = privileges?.uid ?? process.getuid?.();
  const strangers = parser?.variables?.filter((name) => !['TZ', 'GOMAXPROCS'].includes(name)) ?? [];
  return [
    wall('Ordinary user', uid === undefined ? uid : uid === 0, {
      holds: `The judge’s processes run as user ${uid}.`,
      fails: 'The judge’s processes run as root.',
    }),
    wall('No privileges', privileges && (privileges.hasCapabilities || privileges.mayGainPrivileges), {
      holds: 'The judge’s processes have no capabilities, and cannot gain any.',
      fails: 'The judge’s processes have capabilities, or could gain them.',
    }),
    wall('No signals', signalled, {
      holds: 'The judge’s processes cannot signal the worker or the database.',
      fails: 'The judge’s processes could kill other processes of the worker’s user.',
    }),
    wall('Data out of reach', read, {
      holds: 'The judge’s processes cannot read the worker’s private files.',
      fails: 'Native code in the judge’s processes could read the data directory.',
    }),
    wall('Read-only files', wrote, {
      holds: 'The judge’s processes see only read-only file systems.',
      fails: 'Native code in the judge’s processes could create or delete files.',
    }),
    wall('Parser cut off', strangers.length > 0 || parser?.seesListener, {
      holds: 'The parser has neither the database’s address nor a network.',
      fails:
        strangers.length > 0
          ? `The parser has unexpected environment variables: ${strangers.join(', ')}.`
          : 'The parser lacks the database’s address, but could reach the network.',
    }),
  ];
}

/** A wall that could not be tried does not count as holding. */
export function wall(name: string, breached: boolean | undefined, notes: { holds: string; fails: string }): Wall {
  if (breached === undefined) return { name, holds: false, note: `“${name}” could not be tried on this system.` };
  return { name, holds: !breached, note: breached ? notes.fails : notes.holds };
}
