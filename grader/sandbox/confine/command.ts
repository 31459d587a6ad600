/** The command line that confines a program: a chain of util-linux's tools, each of which does its part and becomes the next. */
import { emptyRoot, newRoot, type Visible } from './empty-root.ts';
import { childId, hasKeeper, type Step } from './steps.ts';

/** The absolute path of a tool. Throws where the machine lacks it. */
export type FindTool = (name: string) => string;

/** The descriptor on which the keeper tells the program's process id. 3 is left for Node's IPC channel. */
export const pidDescriptor = 4;

/**
 * Only a new process can enter a PID namespace, so a shell forks the program, tells its id as we see it, and waits. It reads nothing.
 * `unshare --fork` would not tell the id, and in util-linux 2.38 it turns a SIGKILL into exit code 1, which would blame the submission.
 * A shell gives a background job no input, hence the detour over descriptor 5.
 */
const keeper = `exec 5<&0; "$@" <&5 5<&- ${pidDescriptor}>&- & echo $! >&${pidDescriptor}; wait $! 2>&-`;

/** What shells add to an environment. */
const shellVariables = ['PWD', 'OLDPWD', 'SHLVL', '_'];

const otherUser = [`--reuid=${childId}`, `--regid=${childId}`, '--clear-groups'];

/** Confines `program` by `step`. `visible` is all that it sees where its root is empty. */
export function confinedCommand(
  step: Step,
  program: readonly string[],
  visible: readonly Visible[],
  tool: FindTool,
): string[] {
  return [...enter(step, tool), ...keep(step, visible, tool), ...drop(step, tool), ...program];
}

function enter({ apart, userNamespace, drops }: Step, tool: FindTool): string[] {
  if (apart === 'nothing') return [];
  // A user namespace maps one id only, so the user has to change before it is made.
  const becomeUser = userNamespace && drops === 'user' ? [tool('setpriv'), ...otherUser] : [];
  const namespaces = apart === 'network' ? ['--net'] : ['--net', '--pid', '--ipc', '--uts'];
  return [...becomeUser, tool('unshare'), ...(userNamespace ? ['--map-root-user'] : []), ...namespaces];
}

function keep(step: Step, visible: readonly Visible[], tool: FindTool): string[] {
  if (!hasKeeper(step)) return [];
  return [
    ...[tool('setpriv'), '--pdeathsig=KILL', tool('sh'), '-c', keeper, 'keeper'],
    ...[tool('unshare'), '--mount'],
    ...(step.apart === 'files' ? emptyRoot([...visible, { path: tool('setpriv'), kind: 'file' }], tool) : []),
    ...[tool('env'), ...shellVariables.flatMap((name) => ['-u', name])],
  ];
}

function drop({ apart, userNamespace, drops }: Step, tool: FindTool): string[] {
  if (drops === 'nothing') return [];
  return [
    ...[tool('prlimit'), '--fsize=0', '--core=0'],
    // Without capabilities nobody leaves a changed root, and the kernel refuses a new user namespace there.
    ...(apart === 'files' ? [tool('unshare'), `--root=${newRoot}`] : []),
    tool('setpriv'),
    ...(drops === 'user' && !userNamespace ? otherUser : []),
    ...(drops === 'gains' ? [] : ['--bounding-set=-all']),
    ...['--inh-caps=-all', '--no-new-privs', '--pdeathsig=KILL'],
  ];
}
