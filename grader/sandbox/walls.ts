/** The walls between a submission and the machine, in words for the operator. */
import type { ProbeFacts } from './child-protocol.ts';
import { readUsage, usageSource } from './process-usage.ts';

export interface Wall {
  name: string;
  holds: boolean;
  /** One sentence: what was found. */
  note: string;
}

/** Judges what a sandbox process reported about itself, and whether this process can watch another. */
export async function inspectWalls(facts: ProbeFacts): Promise<Wall[]> {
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
    {
      name: 'Network namespace',
      holds: facts.networkInterfaces === 0,
      note:
        facts.networkInterfaces === 0
          ? 'The sandbox process has no network interfaces.'
          : 'This system does not allow an empty network namespace. The sandbox process can reach the network, but the isolate inside it cannot.',
    },
    {
      name: 'Memory limit',
      holds: own !== undefined && own.residentMib > 1,
      note: own
        ? `Resident memory is read from ${usageSource.name} every ${usageSource.pauseMs} ms.`
        : 'Resident memory cannot be read.',
    },
    {
      name: 'CPU time limit',
      holds: own !== undefined && own.cpuMs > 0,
      note: own
        ? `CPU time is read from ${usageSource.name} every ${usageSource.pauseMs} ms.`
        : 'CPU time cannot be read.',
    },
  ];
}
