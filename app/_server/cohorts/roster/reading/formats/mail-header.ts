/** Reads the recipients from the top of a message, as mail programs copy it. */
import type { ReadRow } from '#contract/roster/row.ts';
import { other } from '../table/aside.ts';
import { holdsAddress } from '../table/cells.ts';
import { readLine } from '../table/read-line.ts';

const labels = {
  recipients: 'to|cc|bcc|an|kopie|blindkopie|à|a|cci|copie|para|cco|aan',
  sender: 'from|reply-to|sender|von|antwort an|de|répondre à|da|van',
  other:
    `subject|date|sent|importance|attachments|message-id|in-reply-to|references|mime-version|content-type` +
    '|betreff|datum|gesendet|objet|envoyé|asunto|fecha|enviado(?: el)?|oggetto|onderwerp',
};
const field = new RegExp(`^[>\\s]*(?:(${labels.recipients})|(${labels.sender})|(${labels.other})) ?:(.*)$`, 'is');

export type Message =
  | { kind: 'recipients'; rows: ReadRow[] }
  /** The message holds the list, or is no message. */
  | { kind: 'list'; text: string };

/** The people are the recipients, unless the message below them has more addresses. The sender is set aside. */
export function readMessage(text: string): Message {
  // A long field continues on indented lines.
  const unfolded = text.replaceAll(/\n[ \t]+(?=\S)(?![\w-]+:)/g, ' ').split('\n');
  const lines = unfolded.filter((line) => !/^\s*(-{2,}.*-{2,})?\s*$/.test(line));
  const fields = lines.map((line) => field.exec(line));
  const isAddressed = (found: RegExpExecArray | null) => found?.[1] !== undefined && holdsAddress(found[4]!);
  // An is also a name: "An: an@example.test".
  const isSure = fields.filter(Boolean).length > 1 || /^\s*(to|b?cc):|<|[;,]/i.test(lines[0] ?? '');
  if (!fields[0] || !fields.some(isAddressed) || !isSure) return { kind: 'list', text };

  // Only the message itself comes after its subject. After recipients, a line holds more of them.
  const end = fields.findIndex((one, index) => one === null && fields[index - 1]?.[3] !== undefined);
  const found = lines.flatMap((line, index): Omit<ReadRow, 'row'>[] => {
    const [, , sender, rest, value = line] = fields[index] ?? [];
    if (rest !== undefined || !holdsAddress(value)) return [];
    const reason = end !== -1 && index >= end ? inMessage : sender === undefined ? null : 'Sender';
    return readLine([value], '\t').map((entry) => (reason === null ? entry : { ...entry, aside: other(reason) }));
  });
  const quoted = found.filter(({ aside }) => aside?.reason === inMessage);
  return quoted.length > found.filter(({ aside }) => !aside).length
    ? { kind: 'list', text: lines.slice(end).join('\n') }
    : { kind: 'recipients', rows: found.map((entry, index) => ({ row: index + 1, ...entry })) };
}

const inMessage = 'In the message';
