/** How an operator types one of our commands here: in a checkout, or where the package is installed. */

/** The package's command sets this variable to its own name, and every process below it inherits it. */
type Environment = Readonly<Record<string, string | undefined>>;

/**
 * `commandLine('restore', 'FILE')` is `npm run restore -- FILE` in a checkout, and `npx quorum-dojo restore FILE` in a
 * package.
 */
export function commandLine(script: string, args = '', env: Environment = process.env): string {
  const packaged = env.QUORUM_DOJO_COMMAND;
  if (packaged) return `${packaged} ${script} ${args}`.trimEnd();
  const command = script === 'start' ? 'npm start' : `npm run ${script}`;
  return args === '' ? command : `${command} -- ${args}`;
}
