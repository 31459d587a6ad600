/** The command line of `npm run import-text`. */
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { findIncident, incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { takeSwitches } from '#contract/command/flags.ts';
import { closeAddresses } from '../operator/close-addresses.ts';

const usage = `usage: ${commandLine('import-text', 'INCIDENT FILE [--yes]')}, or ${commandLine('import-text', 'INCIDENT --show|--undo|--remove')}`;

export type Command =
  | { kind: 'list' }
  | { kind: 'show' | 'undo' | 'remove'; incident: Incident }
  | { kind: 'store'; incident: Incident; path: string; confirmed: boolean };

/** Throws an OperatorError for a wrong usage or an unknown incident. */
export function parseArguments(args: readonly string[]): Command {
  if (args.length === 0) return { kind: 'list' };
  const { switches, rest } = takeSwitches(args, ['yes', 'show', 'undo', 'remove']);
  const [flag, ...moreFlags] = switches;
  const [slug, path, ...morePaths] = rest;
  if (rest.some((arg) => arg.startsWith('--'))) throw new OperatorError(usage);
  if (slug === undefined || moreFlags.length > 0 || morePaths.length > 0) throw new OperatorError(usage);
  if (path !== undefined && (flag === undefined || flag === 'yes'))
    return { kind: 'store', incident: incidentNamed(slug), path, confirmed: flag === 'yes' };
  if (flag === undefined || flag === 'yes' || path !== undefined) throw new OperatorError(usage);
  return { kind: flag, incident: incidentNamed(slug) };
}

function incidentNamed(typed: string): Incident {
  const incident = findIncident(typed.toLowerCase());
  if (incident !== undefined) return incident;
  const close = closeAddresses(
    typed.toLowerCase(),
    incidents.map(({ slug }) => slug),
  );
  const guess = close.length > 0 ? ` Did you mean ${close.join(' or ')}?` : '';
  throw new OperatorError(`unknown incident ${typed}.${guess} List the incidents with ${commandLine('import-text')}.`);
}
