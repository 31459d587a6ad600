/**
 * Says what a failed try means: for that mail alone, or for all. Servers give one refusal at different steps, so the
 * reply's extended code (RFC 3463) decides first, then its words, and the step last.
 */
import { withoutSecrets } from '#contract/log/log-text.ts';
import { withoutInvisibleMarks } from '#contract/text/invisible-marks.ts';

export interface Failure {
  /** `refused` for good, or `deferred` for now. `unavailable`: no other mail would get through either. */
  kind: 'refused' | 'deferred' | 'unavailable';
  /** In our own words, so it can be logged. */
  reason: string;
  /** The server's words, which may name the recipient, or ''. */
  reply: string;
}

export type SmtpError = Error & { code?: string; command?: string; response?: string; responseCode?: number };

type Meaning = [kind: Failure['kind'], what: string];

const replyLengthMax = 200;
const senderRefused = 'The mail server refused the sender';
const loginRequired = 'The mail server requires a login or encryption';
const notTakingMail = 'The mail server isn’t taking mail';

/** Refusals that every mail would get. The codes lack their first digit, and those above 50 are Microsoft's. */
const refusalsOfAll = [
  {
    what: senderRefused,
    codes: /^(1\.[78]|2\.25[1-5]|7\.(2[0-467]|30|60|509|515))$/,
    words:
      /sender (address|domain|verif|identity|rejected|refused|denied|(is )?not)|(invalid|bad) sender|send ?as(\b|denied)|from address/i,
  },
  {
    what: 'The site has reached the mail server’s sending limit',
    codes: /^(4\.5|1\.90|7\.(28|23[23]))$/,
    words: /(daily|hourly|sending|submission|relay|rate) ?(message )?(quota|limit)/i,
  },
  {
    what: loginRequired,
    codes: /^7\.([89]|1[01]|57|139)$/,
    words: /authentication (is )?required|not authenticated|STARTTLS/i,
  },
  {
    what: 'The mail server refused this site',
    codes: /^(3\.[12]|7\.(25|64|50[1-3]|6\d\d|70[058]|750))$/,
    words: /client host|helo command/i,
  },
];

/** Hints at the sender or a sending limit, but too weakly to hold up all mail. */
const doubtfulWords = /\b(sender|from:? (header|field)|not verified|daily|today|too many (messages|e?mails))\b/i;

/** No code, or one that servers use for any refusal. */
const vagueCodes = /^(|\d\.0|7\.1|5\.[12])$/;
const addressCodes = /^(1\.([1-6]|10)|2\.[124])$/;
/** Its size or its encoding. */
const messageCodes = /^(2\.3|3\.4|6\.\d+)$/;

export function failureOf(error: SmtpError): Failure {
  const { code, message, response = '', responseCode } = error;
  const extended = /^\d{3}[ -]#?([45]\.\d{1,3}\.\d{1,3})(?![.\d])/.exec(response)?.[1] ?? '';
  const isOfLetter = code === 'EENVELOPE' || code === 'EMESSAGE';
  const [kind, what]: Meaning = isOfLetter
    ? letterFailure(error, extended.slice(2))
    : ['unavailable', connectionFailure(error, extended)];
  const codes = [responseCode, extended].filter(Boolean).join(' ');
  // Any other reply may answer the login and repeat the credentials, so it is never kept.
  const isQuotable = isOfLetter || /^(EHLO|HELO)$/.test(error.command ?? '') || message.startsWith('Invalid greeting');
  return { kind, reason: `${what}${codes && ` (${codes})`}.`, reply: isQuotable ? quoted(response) : '' };
}

/** A refusal at MAIL FROM, RCPT TO or DATA. `detail` is the extended code without its first digit, or ''. */
function letterFailure({ command, response = '', responseCode = 550 }: SmtpError, detail: string): Meaning {
  const isTemporary = responseCode < 500;
  // People choose their addresses, so those must not count as the server's words.
  const said = quoted(response).replaceAll(/<[^>]*>|\S*@\S*/g, '');
  const goesByWords = vagueCodes.test(detail) && !isTemporary;
  const namesRecipient = /\b(recipient|mailbox)\b/i.test(said);
  const ofAll = refusalsOfAll.find(({ codes, words }) => codes.test(detail) || (goesByWords && words.test(said)));
  // If in doubt, the mail waits alone: nothing is lost, and nothing is held up.
  if (ofAll) return [goesByWords && namesRecipient && command !== 'MAIL FROM' ? 'deferred' : 'unavailable', ofAll.what];
  if (responseCode === 530) return ['unavailable', loginRequired];
  if (responseCode === 421) return ['unavailable', notTakingMail];
  if (command === 'MAIL FROM' && !messageCodes.test(detail)) return ['unavailable', senderRefused];
  if (isTemporary) return ['deferred', 'The mail server asked us to try later'];
  // A relay that does not trust the site may still take mail for its own domain.
  const isPolicy = command === 'RCPT TO' && detail.startsWith('7.') && !namesRecipient;
  // A quota is the site's if a policy sets it, and otherwise the mailbox's.
  const isDoubtful = goesByWords
    ? doubtfulWords.test(said) || (detail.startsWith('7.') && /quota/i.test(said))
    : // Some servers give a bad sender the code of a bad recipient.
      /\bsender\b/i.test(said) && !namesRecipient;
  if (isPolicy || isDoubtful || (!addressCodes.test(detail) && /\brelay(ing)?\b(?![.-]\w)/i.test(said)))
    return ['deferred', 'The mail server won’t pass this mail on'];
  const isOfMessage = messageCodes.test(detail) || (command === 'DATA' && !addressCodes.test(detail));
  return ['refused', `The mail server refused the ${isOfMessage ? 'message' : 'address'}`];
}

function connectionFailure({ code, message, responseCode }: SmtpError, extended: string): string {
  if (responseCode === 530 || responseCode === 538) return loginRequired;
  if (code === 'EAUTH') return loginFailure(responseCode, extended);
  if (/certificate/i.test(message)) return 'The mail server’s certificate isn’t trusted';
  if (code === 'ETLS' || /\b(SSL|TLS)\b/.test(message)) return 'Couldn’t encrypt the connection to the mail server';
  return responseCode ? notTakingMail : 'Couldn’t reach the mail server';
}

function loginFailure(responseCode: number | undefined, extended: string): string {
  if (responseCode && responseCode < 500) return 'The mail server asked us to log in later';
  // Microsoft also gives 5.7.139 for a wrong password.
  return responseCode === 534 || responseCode === 504 || extended === '5.7.139'
    ? 'The mail server refused the login, and may have password logins turned off'
    : 'The mail server refused the site’s user name or password';
}

/** One short line without its codes. A spam filter may quote the letter's link. */
const quoted = (reply: string): string =>
  withoutSecrets(withoutInvisibleMarks(reply.slice(0, 10 * replyLengthMax)))
    .replaceAll(/^\d{3}[ -](\d\.\d+\.\d+ )?/gm, '')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, replyLengthMax)
    .toWellFormed();
