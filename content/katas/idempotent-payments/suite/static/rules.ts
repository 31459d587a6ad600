/**
 * The texts of the static rules. They are here because these checks run outside the suite, which describes its other
 * rules beside their checks.
 */

export const schemaIsAValidTable = {
  id: 'schema-is-a-valid-table',
  title: '`schema` defines the table that the store needs',
  explanation:
    'It needs a key that is unique on its own, the body’s hash, a status, the response and the creation time.',
  source: 'the prompt: “The table”',
};

export const handlerUnder30Lines = {
  id: 'handler-under-30-lines',
  title: '`handlePayment` is under 30 lines long',
  explanation:
    'Lines are counted after formatting, without blank lines and comments. Move longer logic into helper functions.',
  source: 'the prompt: “The 30-line rule”',
};
