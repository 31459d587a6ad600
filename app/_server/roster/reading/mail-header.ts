/** Reads the recipients from the top of a message, as mail programs copy it. */
import type { ReadRow } from '../row.ts';
import { holdsAddress } from './cells.ts';
import { readLine } from './read-line.ts';
import { splitLine } from './separate.ts';

const labels = {
  recipients: 'to|cc|bcc|an|kopie|blindkopie|à|a|cci|copie|para|cco|aan',
  sender: 'from|reply-to|sender|von|antwort an|de|répondre à|da|van',
  other: `subject|date|sent|importance|attachments|message-id|in-reply-to|references|mime-version|content-type|betreff|datum|gesendet|objet|envoyé|asunto|fecha|enviado(?: el)?|oggetto|onderwerp`,
};
const field = new RegExp(`^[>\\s]*(?:(${labels.recipients})|(${labels.sender})|(${labels.other})) ?:(.*)$`, 'is');

/** Returns null unless the text begins like a message. Its sender is set aside. */
export function readMailHeader(text: string): ReadRow[] | null {
  // A long field continues on indented lines.
  const lines = text
    .replaceAll(/\n[ \t]+(?=\S)(?![\w-]+:)/g, ' ')
    .split('\n')
    .filter((line) => !/^\s*(-{2,}.*-{2,})?\s*$/.test(line));
  const fields = lines.map((line) => field.exec(line));
  const isAddressed = (found: RegExpExecArray | null) => found?.[1] !== undefined && holdsAddress(found[4]!);
  // An is also a name: "An: an@example.test".
  const isSure = fields.filter(Boolean).length > 1 || /^\s*(to|b?cc):|<|[;,]/i.test(lines[0] ?? '');
  if (!fields[0] || !fields.some(isAddressed) || !isSure) return null;
  const found = lines.flatMap((line, index): Omit<ReadRow, 'row'>[] => {
    const [, , sender, other, value = line] = fields[index] ?? [];
    if (other !== undefined || !holdsAddress(value)) return [];
    const entries = readLine(
      splitLine(value, '\t').map(({ cell }) => cell),
      '\t',
    );
    // Only the message itself comes after its subject.
    const inMessage =
      fields[index] === null && fields[fields.findLastIndex((one, at) => at < index && one)]?.[3] !== undefined;
    const reason = sender !== undefined ? 'Sender' : inMessage ? 'In the message' : null;
    return entries.map((entry) => (reason === null ? entry : { ...entry, aside: { kind: 'other', reason } }));
  });
  return found.map((entry, index) => ({ row: index + 1, ...entry }));
}
