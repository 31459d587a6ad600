/**
 * The texts of the static rules. They are here because these checks run outside the suite, which describes its other
 * rules beside their checks.
 */

export const schemaIsAValidTable = {
  id: 'schema-is-a-valid-table',
  title: '`schema` defines the table that the store needs',
  headline: '`schema` is not a table that the store can use',
  explanation:
    'In production this table is the store. Its unique key lets only one request claim a payment, and a row that it refuses is a payment that fails.',
  source: 'the task: “The table”',
};

export const handlerUnder30Lines = {
  id: 'handler-under-30-lines',
  title: '`handlePayment` is under 30 lines long',
  headline: '`handlePayment` is not within its line limit',
  explanation:
    'A reader must see at a glance that money moves once. In a long handler, a path that skips the claim is easy to miss.',
  source: 'the task: “Limits”',
  readsSource: true,
};
