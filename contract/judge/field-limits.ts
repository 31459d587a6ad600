/** Bounds one reading of `Program.fieldsOf`, in every language. The judge's script imports it, so it needs no zod. */
export const fieldLimits = {
  /** Collections within collections. A field's own value is the first, and a deeper one is `large`. */
  depthMax: 4,
  /** Fields of a node, and entries of one collection. The first ones are kept, and `more` counts the other entries. */
  entriesMax: 40,
  /** Entries in one field, at all depths. Later ones count as `more`, so a large field takes nothing from the next. */
  entriesPerFieldMax: 200,
  /** UTF-16 units of a string, a key or a name. A longer one ends in an ellipsis. */
  textUnitsMax: 80,
} as const;
