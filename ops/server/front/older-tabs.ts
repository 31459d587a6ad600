/**
 * Refuses the server actions of other builds, in a way that their pages can show. Next's own refusal makes the call
 * throw, and an error page then replaces the form and its text.
 */
import { globSync, readFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { reloadFirst } from '#contract/site/build.ts';
import { refillOf } from '#contract/site/form-state.ts';
import type { Refusal } from './refusal.ts';

export interface Build {
  id: string;
  /** No other build has any of these: see `actionSaltOf` in ops/build/products.ts. */
  actionIds: ReadonlySet<string>;
  /** The address of app/_ui/upgrade/older-tab.ts. */
  olderTabScript: string;
}

export function readBuild(folder: string): Build {
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const actions = JSON.parse(read('server/server-reference-manifest.json')) as { node: object };
  const [script] = globSync('static/editor/older-tab-*.js', { cwd: folder });
  return { id: read('BUILD_ID'), actionIds: new Set(Object.keys(actions.node)), olderTabScript: `/_next/${script}` };
}

/** A form that is posted without scripts names its action in a hidden field's name or value. */
const postedId = /name="\$ACTION_(?:ID_|\w+:0"\s+\{"id":")(\w+)/;

/** Null unless the request calls an action that this build lacks. */
export async function refusalOfOlderTab(
  build: Build,
  headers: IncomingHttpHeaders,
  body: Buffer,
): Promise<Refusal | null> {
  const called = headers['next-action']?.toString();
  const id = called ?? postedId.exec(body.toString())?.[1];
  if (id === undefined || build.actionIds.has(id)) return null;
  const status = 409;
  if (called === undefined)
    return { status, text: `${reloadFirst} Go back to that page first, and copy what you typed.` };
  // A page forgets an opened hint once the server has refused it, but sends it again after an error.
  if (body.includes('"openedMsAgo":')) return { status, text: reloadFirst };

  const answer = { kind: 'refused', message: reloadFirst, values: refillOf(await formFields(headers, body)) };
  // Two rows of React's Flight format: a module to run, and Next's reply, with a result but no page.
  const text = `:HM"${build.olderTabScript}"\n0:${JSON.stringify({ a: answer, f: '' }, escapeDollar)}\n`;
  return { status, text, headers: { 'Content-Type': 'text/x-component' } };
}

/** In Flight, a string that begins with a single dollar sign is a reference. */
const escapeDollar = (_key: string, value: unknown) =>
  typeof value === 'string' && value.startsWith('$') ? `$${value}` : value;

/** Parsing holds up the front. A larger form is one of those that keep their own values. */
const parsedBytesMax = 32 * 1024;

/** Empty if the call has no form. React puts a number before each field's name, and a dollar sign before its own. */
async function formFields(headers: IncomingHttpHeaders, body: Buffer): Promise<Record<string, string>> {
  if (body.length > parsedBytesMax) return {};
  const sent = new Response(new Uint8Array(body), { headers: { 'Content-Type': headers['content-type'] ?? '' } });
  const fields: Record<string, string> = {};
  for (const [key, value] of await sent.formData().catch(() => [])) {
    const name = /^_?\d+_([^$].*)/.exec(key)?.[1];
    if (name && typeof value === 'string') fields[name] = value;
  }
  return fields;
}
