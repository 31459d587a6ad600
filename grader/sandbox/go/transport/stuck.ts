/**
 * Tells a goroutine that is stuck from one that idles. Between events all of them are blocked, so each needs further
 * evidence against it. Most comes from its *home*: the first place in which it waited, which is usually its loop's head.
 */
import type { Blocked } from '#contract/judge/judge-session.ts';
import { stuckAfterMs } from '#contract/judge/program-protocol.ts';
import type { Wait, Waits } from './waits.ts';

/** A goroutine in any other state is never named. */
const doings = new Map<unknown, string>([
  ['chan send', 'sending on a channel that no goroutine was receiving from'],
  ['chan receive', 'receiving from a channel that no goroutine was sending on'],
  ['chan send (nil chan)', 'sending on a nil channel'],
  ['chan receive (nil chan)', 'receiving from a nil channel'],
  ['select', 'in a select with no case ready'],
  ['select (no cases)', 'in an empty select'],
  ['sync.Mutex.Lock', 'waiting for a mutex'],
  ['sync.RWMutex.Lock', 'waiting for a mutex'],
  ['sync.RWMutex.RLock', 'waiting for a mutex'],
  ['sync.WaitGroup.Wait', 'waiting for a WaitGroup'],
  ['sync.Cond.Wait', 'waiting for a Cond'],
]);

interface Suspect extends Wait {
  home: Wait;
  /** No timer will wake any of the life's goroutines. */
  isLifeAsleep: boolean;
}

/** `if !t.Stop() { <-t.C }`, unlike a loop that has stopped its timer and gone back to its head. */
const drainsTimer = ({ reason, timer, line, home }: Suspect): boolean =>
  reason === 'chan receive' && timer === 'spent' && (line !== home.line || home.timer === 'spent');

const usesNilChannel = ({ reason }: Suspect): boolean => String(reason).endsWith('(nil chan)');

/** A loop has not come back to its head, and no longer listens to anything that it heard there. */
function hasLeftHome({ reason, timer, line, depth, channels, home, isLifeAsleep }: Suspect): boolean {
  if (line === home.line || timer !== 'none') return false;
  if (reason === 'chan send') return true;
  if (channels.some((channel) => home.channels.includes(channel))) return false;
  return isLifeAsleep || (home.timer === 'running' && depth > home.depth && reason !== 'select');
}

/** A callback usually sets the next timer before it returns. */
const holdsUpNextTimer = ({ isCallback, isLifeAsleep }: Suspect): boolean => isCallback && isLifeAsleep;

const waitsForMutex = ({ reason }: Suspect): boolean => String(reason).includes('Mutex');

/** If the channel was read before, this may be a harmless leak, such as a vote that came after the count. */
const sendsToNobody = ({ reason, wasRead }: Suspect): boolean => reason === 'chan send' && !wasRead;

const isHandler = (suspect: Suspect): boolean => suspect.isHandler;

/** Causes come before their likely victims. */
const signsInNode = [drainsTimer, usesNilChannel, hasLeftHome, holdsUpNextTimer, waitsForMutex, sendsToNobody];
const signsInRequest = [drainsTimer, usesNilChannel, waitsForMutex, isHandler];

/** `homes` is by goroutine. Returns undefined if all of them may be idling. */
export function stuckIn({ hasTimer, waits }: Waits, homes: ReadonlyMap<unknown, Wait>): Blocked | undefined {
  const isRequest = waits.some((wait) => wait.isHandler);
  const suspects = waits
    .filter(({ reason, timer }) => doings.has(reason) && timer !== 'running')
    .filter(({ waitedMs }) => !isRequest || waitedMs > stuckAfterMs)
    .map((wait) => ({ ...wait, home: homes.get(wait.goroutine) ?? wait, isLifeAsleep: !hasTimer }))
    .sort((one, other) => other.waitedMs - one.waitedMs);
  const [stuck] = (isRequest ? signsInRequest : signsInNode).flatMap((sign) => suspects.filter(sign));
  return stuck && { who: stuck.isHandler ? 'the handler' : 'a goroutine', line: stuck.line, doing: doingOf(stuck) };
}

function doingOf(stuck: Suspect): string {
  if (drainsTimer(stuck))
    return 'receiving from a timer whose Stop had returned false. Its channel is empty, so call Reset without draining it';
  const doing = doings.get(stuck.reason)!;
  return stuck.lockedLine === undefined ? doing : `${doing} that had been locked since line ${stuck.lockedLine}`;
}
