/**
 * The command line that confines a program: a chain of util-linux tools, each of which does its part and execs the
 * next.
 */
import { emptyRoot, newRoot, type Visible } from './empty-root.ts';
import { childId, hasKeeper, type ConfinementStep } from './steps.ts';

/** Returns the absolute path of a tool. Throws if the machine lacks it. */
export type FindTool = (name: string) => string;

/** The descriptor on which the keeper reports the program's process id. Node's IPC channel uses 3. */
export const pidDescriptor = 4;

/**
 * Only a new process can enter a PID namespace, so a shell forks the program, reports its id as we see it, and waits.
 * The shell reads nothing. `unshare --fork` would not report the id, and in util-linux 2.38 it turns a SIGKILL into
 * exit code 1, which would blame the submission. A shell gives a background job no input, so stdin is passed through
 * descriptor 5.
 */
const keeper = `exec 5<&0; "$@" <&5 5<&- ${pidDescriptor}>&- & echo $! >&${pidDescriptor}; wait $! 2>&-`;

/** Variables that shells add to the environment. */
const shellVariables = ['PWD', 'OLDPWD', 'SHLVL', '_'];

const otherUser = [`--reuid=${childId}`, `--regid=${childId}`, '--clear-groups'];

/** Confines `program` according to `step`. If its root is empty, it sees only `visible`. No file of its may exceed `fileBytes`. */
export function confinedCommand(
  step: ConfinementStep,
  program: readonly string[],
  visible: readonly Visible[],
  fileBytes: number,
  tool: FindTool,
): string[] {
  return [...enter(step, tool), ...keep(step, visible, tool), ...drop(step, fileBytes, tool), ...program];
}

function enter({ apart, userNamespace, drops }: ConfinementStep, tool: FindTool): string[] {
  if (apart === 'nothing') return [];
  // A user namespace maps one id only, so the user has to change before it is made.
  const becomeUser = userNamespace && drops === 'user' ? [tool('setpriv'), ...otherUser] : [];
  const namespaces = apart === 'network' ? ['--net'] : ['--net', '--pid', '--ipc', '--uts'];
  return [...becomeUser, tool('unshare'), ...(userNamespace ? ['--map-root-user'] : []), ...namespaces];
}

function keep(step: ConfinementStep, visible: readonly Visible[], tool: FindTool): string[] {
  if (!hasKeeper(step)) return [];
  return [
    tool('setpriv'),
    '--pdeathsig=KILL',
    tool('sh'),
    '-c',
    keeper,
    'keeper',
    tool('unshare'),
    '--mount',
    ...(step.apart === 'files' ? emptyRoot([...visible, { path: tool('setpriv'), kind: 'file' }], tool) : []),
    tool('env'),
    ...shellVariables.flatMap((name) => ['-u', name]),
  ];
}

function drop({ apart, userNamespace, drops }: ConfinementStep, fileBytes: number, tool: FindTool): string[] {
  if (drops === 'nothing') return [];
  return [
    tool('prlimit'),
    `--fsize=${fileBytes}`,
    '--core=0',
    // A process without capabilities cannot leave a changed root, and the kernel refuses a new user namespace there.
    ...(apart === 'files' ? [tool('unshare'), `--root=${newRoot}`] : []),
    tool('setpriv'),
    ...(drops === 'user' && !userNamespace ? otherUser : []),
    ...(drops === 'gains' ? [] : ['--bounding-set=-all']),
    '--inh-caps=-all',
    '--no-new-privs',
    '--pdeathsig=KILL',
  ];
}
