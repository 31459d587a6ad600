/** Turns the state of the walls into advice for the operator. */
import type { Wall } from '#grader/judge.ts';

export interface Machine {
  platform: NodeJS.Platform;
  root: boolean;
  /** The machine's error, if it refused the strongest confinement. */
  refusal: string | undefined;
}

export interface Diagnosis {
  /** Each wall that does not hold has a remedy. */
  walls: (Wall & { remedy?: string })[];
  refusal?: string;
}

const needNamespaces = ['Network namespace', 'No signals', 'Data out of reach', 'Read-only files', 'Parser cut off'];
const needSetpriv = ['No native code', 'No privileges'];

function remedyFor(name: string, { platform, root, refusal }: Machine): string {
  const needsLinux = [...needNamespaces, ...needSetpriv].includes(name);
  if (name === 'Ordinary user')
    return 'Run Quorum Dojo as an ordinary user. As root, install util-linux and let every user read the code (chmod -R a+rX on its folders, but not on the data directory).';
  if (needsLinux && platform !== 'linux')
    return 'Only Linux has these walls. If strangers submit code, run the workers on Linux.';
  if (needSetpriv.includes(name) || (needsLinux && refusal?.endsWith('is not installed')))
    return 'Install util-linux 2.37 or later, with its setpriv, prlimit, unshare and mount.';
  if (name === 'Data out of reach' && refusal === undefined)
    return 'Move DATA_DIR out of the code’s folders and the system’s libraries, which the judge’s processes can see.';
  if (needsLinux && refusal === undefined)
    return 'Make sure that this user can write to the temporary folder and listen on 127.0.0.1, and that nothing writable is mounted below /usr/lib.';
  if (needsLinux)
    return `Allow ${root ? '' : 'user '}namespaces: a container’s seccomp profile, AppArmor or a systemd unit may forbid them. docs/operate/security.md, “When a wall does not hold”, says how.`;
  if (name === 'Python runs')
    return 'Fix what its line reports, or delete grader/sandbox/python/generated, which the next start builds again. Until then, only Python is not judged.';
  if (name === 'Go runs')
    return 'Make sure that this user can write to the temporary folder. Or delete grader/sandbox/go/generated, which the next start builds again. Until then, only Go is not judged.';
  if (name.endsWith('limit'))
    return 'Mount /proc, or install ps. Until then, an endless submission is not stopped in time.';
  return 'This wall should hold everywhere. Install Quorum Dojo afresh; if it still fails, report it, and accept no code from strangers.';
}

export const diagnose = (walls: readonly Wall[], machine: Machine): Diagnosis => ({
  walls: walls.map((wall) => (wall.holds ? wall : { ...wall, remedy: remedyFor(wall.name, machine) })),
  ...(machine.refusal === undefined ? {} : { refusal: machine.refusal }),
});

export const exitCodeOf = ({ walls }: Diagnosis): 0 | 2 => (walls.every(({ holds }) => holds) ? 0 : 2);

/** Walls with the same remedy are named together. */
export function inWords({ walls, refusal }: Diagnosis): string {
  const width = Math.max(...walls.map(({ name }) => name.length));
  const rows = walls.map(({ name, holds, note }) => `${holds ? 'holds' : 'OPEN '}  ${name.padEnd(width)}  ${note}`);
  const open = walls.filter(({ holds }) => !holds);
  if (open.length === 0) return [...rows, '', `All ${walls.length} walls hold.`].join('\n');
  const remedies = [...new Set(open.map(({ remedy }) => remedy))].map((remedy) => {
    const names = open.filter((wall) => wall.remedy === remedy).map(({ name }) => name);
    return `\n${names.join(', ')}:\n  ${remedy}`;
  });
  return [
    ...rows,
    '',
    `${walls.length - open.length} of ${walls.length} walls hold. The judge works all the same.`,
    ...(refusal === undefined ? [] : [`The strongest confinement failed here: ${refusal}`]),
    ...remedies,
  ].join('\n');
}
