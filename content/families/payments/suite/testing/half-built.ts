/** A handler as a learner builds it from the starter, one stage at a time, on any store. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applied, type Edit } from '#content/testing/mutants.ts';

/** How a store does what the handler needs. Each is the body of an async function of `environment` and `key`. */
export interface StoreCode {
  /** Returns the record, or null. */
  read: string;
  /** Writes `record` unless the key has one, and returns whether it did. */
  add: string;
  /** Puts `record` in the place of `claim`. */
  replace: string;
  /** Removes `claim`. */
  release: string;
  /** Removes `claim`, if a call that failed may have written it. */
  withdraw: string;
  /** Makes this code keep the last stage's rules. */
  last: readonly Edit[];
}

const onePayment = `return pay(charges, chargeOf(request.body));`;

const opening = `if (!key) return refusal(400, 'no key');
  const claim = claimOf(environment, request.body);`;

const retries = `${opening}
  const found = await read(environment, key);
  if (found) return answerFrom(found, claim);
  const response = await pay(charges, chargeOf(request.body));
  await add(environment, key, { ...claim, status: 'completed', response });
  return response;`;

const duplicates = `${opening}
  if (!(await add(environment, key, claim))) return answerFrom(await read(environment, key), claim);
  const response = await pay(charges, chargeOf(request.body));
  await replace(environment, key, claim, { ...claim, status: 'completed', response });
  return response;`;

/** This follows the short prompt word for word, and takes its offer to release the key. */
const failures = `${opening}
  try {
    if (!(await add(environment, key, claim))) return answerFrom(await read(environment, key), claim);
  } catch {
    await withdraw(environment, key, claim).catch(() => {});
    return refusal(503, 'no store');
  }
  const response = await pay(charges, { ...chargeOf(request.body), idempotencyKey: key })
    .catch((error) => refusal(codeOf(error) === 'CARD_DECLINED' ? 402 : 502, 'not paid'));
  if (response.status === 502) await release(environment, key, claim).catch(() => {});
  else await replace(environment, key, claim, { ...claim, status: 'completed', response }).catch(() => {});
  return response;`;

const helpersFor = (code: StoreCode): string => `
async function read(environment, key) { ${code.read} }
async function add(environment, key, record) { ${code.add} }
async function replace(environment, key, claim, record) { ${code.replace} }
async function release(environment, key, claim) { ${code.release} }
async function withdraw(environment, key, claim) { ${code.withdraw} }
async function pay(charges, charge) {
  return { status: 201, body: { id: (await charges.create(charge)).id } };
}
function claimOf({ hash, now, uuid }, body) {
  return { requestHash: hash(body), status: 'in_progress', response: null, createdAt: now(), owner: uuid?.() };
}
function answerFrom(found, claim) {
  if (found && found.requestHash !== claim.requestHash) return refusal(422, 'another body');
  return found?.response ?? refusal(409, 'in flight');
}
`;

/** The starter, then five sources, each with one more stage. */
export function halfBuilt(slug: string, code: StoreCode): string[] {
  const starter = readFileSync(join(import.meta.dirname, '../../../../katas', slug, 'starter.js'), 'utf8');
  const steps = [onePayment, retries, duplicates, failures].map(
    (body) => applied([["return refusal(503, 'not written yet');", body]], starter) + helpersFor(code),
  );
  return [starter, ...steps, applied(code.last, steps.at(-1)!)];
}
