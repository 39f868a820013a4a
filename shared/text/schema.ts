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
 * Also goes up when drafts are read differently, because a page and its server must give a vote the same fingerprint.
 * TipTap's `colwidth` stays unread: a stored text may hold it, and printing it would change that text's fingerprint.
 */
export const SCHEMA_VERSION = 13
/** Goes up only when the text gains a node, a mark or an attribute. Files carry it, and a program needs at least this. */
export const TEXT_SCHEMA = 9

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
  paragraph: { id: null, lead: null, tail: null, row: null },
  goal: { id: null, number: null, lead: null, tail: null, row: null, ...GOAL_CORRECTIONS },
  monthlyItem: {
    id: null,
    number: null,
    months: '',
    monthHeading: null,
    lead: null,
    tail: null,
    row: null,
    ...ITEM_CORRECTIONS,
  },
  image: { id: null, file: null, width: null, height: null, size: 100, alt: '' },
  listItem: { id: null },
  tableHeader: { id: null },
  tableCell: { id: null },
} as const
