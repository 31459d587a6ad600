/** The ways to confine a process, strongest first. choose-step.ts finds out by trial which ones a machine allows. */

export interface ConfinementStep {
  /**
   * What the process is cut off from. `network`: it has an empty network namespace. `processes`: it has its own process
   * ids, IPC and host name too. `files`: its root is also an empty read-only folder, into which only its code is
   * mounted.
   */
  apart: 'files' | 'processes' | 'network' | 'nothing';
  /** A user namespace grants the right to create the other namespaces. */
  userNamespace: boolean;
  /**
   * `user`: it becomes `childId`, and also drops everything below. `capabilities`: it loses them permanently. `gains`:
   * it cannot gain privileges, write to a file or outlive its parent. `nothing` needs neither setpriv nor prlimit.
   */
  drops: 'user' | 'capabilities' | 'gains' | 'nothing';
}

/**
 * User and group of root's children. Not `nobody`, whose files and processes may be another service's: Debian gives
 * this id to no one.
 */
export const childId = 65_533;

/** Works everywhere. */
export const unconfined: ConfinementStep = { apart: 'nothing', userNamespace: false, drops: 'nothing' };

/**
 * `root`: this process may try without a user namespace. `mayChangeUser`: it could still kill a child of another user.
 */
export function stepsFor({ root, mayChangeUser }: { root: boolean; mayChangeUser: boolean }): ConfinementStep[] {
  const entrances = root ? [false, true] : [true];
  const drops: ConfinementStep['drops'][] = mayChangeUser ? ['user', 'capabilities'] : ['capabilities'];
  const inNamespaces = (['files', 'processes', 'network'] as const).flatMap((apart) =>
    drops.flatMap((drop) => entrances.map((userNamespace): ConfinementStep => ({ apart, userNamespace, drops: drop }))),
  );
  return [
    ...inNamespaces,
    ...entrances.map((userNamespace): ConfinementStep => ({ apart: 'network', userNamespace, drops: 'nothing' })),
    ...[...(root ? drops : []), 'gains' as const].map((drop): ConfinementStep => ({ ...unconfined, drops: drop })),
  ];
}

/** Whether the process has its own PID namespace, and so a keeper between it and its parent. */
export const hasKeeper = ({ apart }: ConfinementStep): boolean => apart === 'files' || apart === 'processes';

/** Whether the kernel kills the process when its parent ends. */
export const endsWithParent = ({ drops }: ConfinementStep): boolean => drops !== 'nothing';
