/** Plays a schedule, for Run and for the suite. */
import { Recorder } from '#content/families/cluster/world/recorder.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Environment, Message, Persistent } from '../api.d.ts';
import { Caller, withMoments } from './caller.ts';
import type { Execution } from './execution.ts';
import { Commits, type Harm } from './harms.ts';
import { sameLog } from './logs.ts';
import { readMemory, replicaClass, replication } from './protocol.ts';
import type { LogSchedule } from './schedule.ts';
import { emptyDisk, type Memory, type Turn } from './turn.ts';

interface Supervision {
  /** Sees each turn, and the number of messages in flight. The first harm ends an execution anyway. */
  goesOn(turn: Turn, inFlight: number): boolean;
  standIn?(environment: Environment): object;
}

export class Player extends Recorder<Message, Persistent, Memory> {
  constructor(origins: Subject['origins'] = null) {
    super({ protocol: replication, nodeClass: replicaClass, emptyDisk, startedFrom, read }, origins);
  }

  *play(schedule: LogSchedule, subject: Subject, { goesOn, standIn }: Supervision): Steps<Execution> {
    const caller = new Caller(schedule, this);
    const commits = new Commits();
    let harm: Harm | null = null;
    const recording = yield* this.record(withMoments(schedule), subject, {
      moment: (index) => caller.moment(index),
      standIn: (node, given) => (schedule.standIns.includes(node) ? standIn?.(given as Environment) : undefined),
      goesOn: (turn) => {
        if (turn.malformed === null) harm = commits.note(turn);
        return goesOn(turn, this.world.pending) && harm === null && !caller.isOver;
      },
    });
    return { ...recording, schedule, taken: caller.taken, probe: caller.probe, harm };
  }
}

function startedFrom({ currentTerm, log }: Persistent): Memory {
  return { currentTerm, state: 'Follower', log, commitIndex: 0 };
}

/** An event that leaves the log alone keeps the same array, so that the rules can tell by its identity. */
function read(replica: object, { log }: Memory): Memory {
  const memory = readMemory(replica);
  if (sameLog(memory.log, log)) memory.log = log;
  return memory;
}
