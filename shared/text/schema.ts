import { GOAL_CORRECTIONS, ITEM_CORRECTIONS } from '#shared/upgrade/text/corrections/attributes.ts'

/**
 * The vocabulary of a plan's text: node, attribute and mark names as they are in the Yjs document.
 * The editor (client/editor) and the conversions (shared/text) both take them from here.
 *
 * Invariants:
 * 1. The schema grows only by nodes or by attributes with defaults,
 *    and then SCHEMA_VERSION goes up: who does not know one drops it when writing the block.
 * 2. No required attribute, no `validate`, no `+` content: two legal deletes can empty a node, and a
 *    node that the schema cannot build is deleted for everyone.
 * 3. Attribute values are strings, numbers, booleans or null; never objects (the binding compares by identity).
 */
/**
 * 6: a level of headings may have no numbers.
 * 7: every node in TEXT_BLOCKS has `textAlign` (shared/plan/blocks/align.ts); null is automatic. A table's cells
 *    have `columnRole`; null leaves it to the header's wording.
 *    Text blocks have `indent` (shared/plan/blocks/layout.ts), and text may have the mark `highlight`.
 *    The `image` block (shared/plan/blocks/image.ts).
 * 8: the mark `readAs` (shared/plan/blocks/readAs.ts).
 *    The marks `superscript`, `subscript` and `red`. Text blocks and tables have `page` (shared/plan/blocks/layout.ts).
 *    Cells have `widths` (shared/plan/blocks/columns.ts). TipTap's `colwidth` stays unread: older texts may hold it, and
 *    printing it would change their fingerprints.
 * 10: drafts are read differently, so a page of 9 would put another fingerprint to the vote than the server's.
 * 11, 12: the same for a page of the version before.
 */
export const SCHEMA_VERSION = 12
/** The last version that changed the text itself. Later ones changed only what pages make of it and of stored changes. */
export const TEXT_SCHEMA = 8

export { BODY, FRONT, NODE_DEPTH } from './roots.ts'

export const NODES = {
  doc: 'doc',
  heading: 'heading',
  paragraph: 'paragraph',
  goal: 'goal',
  monthlyItem: 'monthlyItem',
  bulletList: 'bulletList',
  orderedList: 'orderedList',
  listItem: 'listItem',
  table: 'table',
  tableRow: 'tableRow',
  tableHeader: 'tableHeader',
  tableCell: 'tableCell',
  image: 'image',
  hardBreak: 'hardBreak',
} as const

/** The nodes that hold text. */
export const TEXT_BLOCKS: readonly string[] = [NODES.heading, NODES.paragraph, NODES.goal, NODES.monthlyItem]

/** The formats. The mark `readAs` is none: it is not rendered, and clearing formats leaves it. */
export const MARKS = [
  'bold',
  'italic',
  'underline',
  'strike',
  'highlight',
  'superscript',
  'subscript',
  'red',
  'link',
] as const

/** What each link has beside its address. */
export const LINK = { rel: 'noopener noreferrer nofollow', target: '_blank' } as const

/** Attributes and their defaults by node. `months` is the calendar months joined by commas ('7,8'), '' for none. */
export const ATTRIBUTES = {
  heading: { id: null, level: 1, number: null, lead: null, tail: null },
  paragraph: { id: null, lead: null, tail: null },
  goal: { id: null, number: null, lead: null, tail: null, ...GOAL_CORRECTIONS },
  monthlyItem: {
    id: null,
    number: null,
    months: '',
    monthHeading: null,
    lead: null,
    tail: null,
    ...ITEM_CORRECTIONS,
  },
  image: { id: null, file: null, width: null, height: null, size: 100, alt: '' },
  listItem: { id: null },
  tableHeader: { id: null },
  tableCell: { id: null },
} as const
