/** Reads an HTTP request. The prompts promise a handler well-formed requests, so this refuses all others. */
import type { IncomingMessage } from 'node:http';
import { z } from 'zod';

export interface HandlerRequest {
  headers: Record<string, string | undefined>;
  body: unknown;
}

export type Reading = { kind: 'payment'; request: HandlerRequest } | { kind: 'refused'; status: number; error: string };

const bodyKibMax = 16;
const keyLengthMax = 255;

const text = (name: string) => z.string(`The ${name} must be text that is not empty.`).min(1);
const bodySchema = z.strictObject(
  {
    amount: z.int('The amount must be a whole number of cents, at least 1.').positive(),
    currency: text('currency'),
    card_token: text('card_token'),
  },
  'The body must be an object with only amount, currency and card_token.',
);

const refused = (status: number, error: string): Reading => ({ kind: 'refused', status, error });

/** Takes any content type for JSON, because curl's default is a form's. Rejects if the client hangs up. */
export async function readRequest(
  incoming: Pick<IncomingMessage, 'method' | 'url' | 'headersDistinct'> & AsyncIterable<Buffer>,
): Promise<Reading> {
  const { method, url, headersDistinct } = incoming;
  if (url?.split('?')[0] !== '/payments') return refused(404, 'Nothing is at this path. Use POST /payments.');
  if (method !== 'POST') return refused(405, `${method} is not allowed. Use POST /payments.`);
  const [key = '', ...otherKeys] = headersDistinct['idempotency-key'] ?? [];
  if (otherKeys.length > 0) return refused(400, 'The request has several Idempotency-Key headers. Send one.');
  if (key.length > keyLengthMax)
    return refused(400, `The Idempotency-Key is too long. Send at most ${keyLengthMax} characters.`);

  // Reads to the end, or a client that is still sending would miss the refusal.
  const chunks: Buffer[] = [];
  let bytesLeft = bodyKibMax * 1_024;
  for await (const chunk of incoming) if ((bytesLeft -= chunk.length) >= 0) chunks.push(chunk);
  if (bytesLeft < 0) return refused(413, `The body is too large. Send at most ${bodyKibMax} KiB.`);

  let body: unknown;
  try {
    body = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks)));
  } catch {
    return refused(400, 'The body is not JSON in UTF-8. Send an object with amount, currency and card_token.');
  }
  const mistake = bodySchema.safeParse(body).error?.issues[0];
  if (mistake) return refused(400, mistake.message);
  const headers = Object.fromEntries(
    Object.entries(headersDistinct).map(([name, values]) => [name, values?.join(', ')]),
  );
  return { kind: 'payment', request: { headers, body } };
}
