/**
 * What a browser holds between the steps of a sign-on. The cookies are sealed, so any page process can open them, and
 * the database learns nothing about a person who never finishes.
 */
import { cookies } from 'next/headers';
import { z } from 'zod';
import { purposes } from '#contract/account/sign-on-path.ts';
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { seal, unseal } from '#server/requests/session/sealed.ts';
import { sessionCookie } from '#server/requests/session/session-cookie.ts';
import { signOnCookieName } from '#server/requests/session/shared-computer.ts';
import { personSchema } from './person.ts';
import { whyNotAdmitted } from './policy.ts';

const lifeSeconds = 15 * 60;
/** Proxies limit the size of a request's cookies. */
const tripsMax = 4;

const errandSchema = z.object({ purpose: z.enum(purposes), to: z.string(), reset: z.string().optional() });

/** One trip to the provider and back. */
const tripSchema = errandSchema.extend({
  state: z.string(),
  nonce: z.string(),
  verifier: z.string(),
  askedAtMs: z.number(),
});
export type Trip = z.infer<typeof tripSchema>;

/** A person whom the provider has identified, and who has yet to create or link an account. */
const arrivalSchema = errandSchema.extend({ id: z.string(), person: personSchema, claims: z.string().optional() });
export type Arrival = z.infer<typeof arrivalSchema>;

async function keep(name: string, token: Trip | Arrival): Promise<void> {
  const sealed = await seal(name, token, lifeSeconds);
  (await cookies()).set(name, sealed, { ...sessionCookie().options, maxAge: lifeSeconds });
}

async function open<Value>(name: string, schema: z.ZodType<Value>): Promise<Value | null> {
  return unseal(name, (await cookies()).get(name)?.value, schema);
}

async function drop(name: string): Promise<void> {
  (await cookies()).set(name, '', { ...sessionCookie().options, maxAge: 0 });
}

/** Each trip has its own cookie, so that tabs do not disturb each other. Browsers send the oldest first. */
export async function keepTrip(trip: Trip): Promise<void> {
  const earlier = (await cookies()).getAll().filter(({ name }) => name.startsWith(signOnCookieName('trip-')));
  for (const { name } of earlier.slice(0, 1 - tripsMax)) await drop(name);
  await keep(signOnCookieName(`trip-${trip.state}`), trip);
}

/** This browser's trip with that state, the first time that it is asked for. */
export async function takeTrip(state: string): Promise<Trip | null> {
  const name = signOnCookieName(`trip-${state}`);
  const trip = await open(name, tripSchema);
  if (trip === null) return null;
  await drop(name);
  return (await limits.signOnStep.take(state)).kind === 'exceeded' ? null : trip;
}

export const keepArrival = (arrival: Arrival): Promise<void> => keep(signOnCookieName('arrival'), arrival);

/** A form passes the `id` of the arrival that it showed, because another tab may have replaced that. */
export async function thisArrival(id?: string): Promise<Arrival | null> {
  const settings = signOnSettings();
  const arrival = settings && (await open(signOnCookieName('arrival'), arrivalSchema));
  if (settings === null || arrival === null || whyNotAdmitted(settings, arrival.person) !== null) return null;
  return id === undefined || id === arrival.id ? arrival : null;
}
