import * as Y from 'yjs'
import { z } from 'zod'
import {
  type Block,
  CELL_COLUMNS,
  CELL_ROWS,
  DEFAULT_NUMBERING,
  FIELD_PLACEMENTS,
  type Front,
  HEADING_LEVELS,
  type HeadingLevel,
  parseColumnRole,
} from '#shared/plan/blocks/block.ts'
import { widthsField } from '#shared/plan/blocks/columns.ts'
import { packCorrections } from '#shared/plan/decisions/correction.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { type Layout, layoutFields, pageField } from '#shared/plan/blocks/layout.ts'
import { joinMarkedText, type Mark, type MarkedText } from '#shared/plan/blocks/marks.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { isSameReadAs, parseReadAs, READ_AS, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import { rowField } from '#shared/plan/blocks/row.ts'
import { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { placeCells } from './placeCells.ts'
import { parsePeriod } from './period.ts'
import { BODY, NODE_DEPTH, NODES } from './schema.ts'
import { decisionsIn } from './decisions.ts'
import { frontValuesOf } from './frontValues.ts'

const Text = z.string().nullable().catch(null)
const Months = z
  .string()
  .catch('')
  .transform((list) =>
    list
      .split(',')
      .map(Number)
      .filter((month) => month >= 1 && month <= 12),
  )
const Kind = z.enum(['school-semester', 'company-year', 'home-scheme', 'other']).nullable().catch(null)
const Numbering = z
  .array(z.string())
  .length(4)
  .catch([...DEFAULT_NUMBERING])

/** The data outside the body; an absent or unreadable field has its default. */
export const frontOf = (doc: Y.Doc): Front => frontOfValues(frontValuesOf(doc))

export function frontOfValues(values: Readonly<Record<string, unknown>>): Front {
  const map = new Map(Object.entries(values))
  const summary = parseUntrustedJson(SummaryRef, map.get('summary'))
  const decisions = decisionsIn(values)
  const fields = FIELD_PLACEMENTS.find((placement) => placement === map.get('fields'))
  return {
    title: Text.parse(map.get('title') ?? null),
    organisation: Text.parse(map.get('organisation') ?? null),
    period: parsePeriod(map.get('period')),
    kind: Kind.parse(map.get('kind') ?? null),
    numbering: parseUntrustedJson(Numbering, map.get('numbering')) ?? Numbering.parse(null),
    ...mastheadOf({ letterhead: map.get('letterhead'), documentNumber: map.get('documentNumber') }),
    ...(fields && { fields }),
    ...(map.get('annexForm') === 'compact' && { annexForm: 'compact' }),
    ...(map.get('annexVersion') === '2' && { annexVersion: 2 }),
    ...(summary && { summary }),
    ...(decisions && { decisions }),
  }
}

type Attributes = Record<string, unknown>

/** An element of the text as plain data; the editor's nodes and the Yjs elements both become this. */
export type TextNode = { type: string; attrs: Attributes; children: TextNode[] } & BlockText
type BlockText = Pick<Block, 'text' | 'marks'>
/** `readAs` holds the attributes of that mark, as stored. */
type Run = { text: string; isStruck: boolean; readAs?: unknown }

const blockText = ({ words: text, marks }: MarkedText): BlockText =>
  marks.length === 0 ? { text } : { text, marks }

/** The text of a block's runs, with the marks that affect its reading. */
export function joinRuns(runs: readonly Run[]): BlockText {
  const marks: Mark[] = []
  let words = ''
  let open: (Mark & ReadAs) | undefined
  for (const { text, isStruck, readAs: stored } of runs) {
    const [from, to] = [words.length, words.length + text.length]
    if (isStruck) marks.push({ name: 'strike', from, to })
    const readAs = parseReadAs(stored)
    // Other formats split a marked range into several runs, and a hard break stores no marks.
    if (readAs === undefined) open = text === '\n' ? open : undefined
    else if (open !== undefined && isSameReadAs(open, readAs)) open.to = to
    else marks.push((open = { name: READ_AS, ...readAs, from, to }))
    words += text
  }
  return blockText({ words, marks })
}

const runsOf = (text: Y.XmlText): Run[] =>
  (text.toDelta() as { insert: unknown; attributes?: Attributes }[]).map(({ insert, attributes }) => ({
    text: typeof insert === 'string' ? insert : '',
    isStruck: attributes?.['strike'] != null,
    readAs: attributes?.[READ_AS],
  }))

/** An element at this depth; what is deeper than NODE_DEPTH is passed over. */
export function nodeOf(element: Y.XmlElement, depth = 1): TextNode {
  const children: TextNode[] = []
  const runs: Run[][] = []
  for (const child of element.toArray()) {
    if (child instanceof Y.XmlText) runs.push(runsOf(child))
    else if (child instanceof Y.XmlElement && child.nodeName === NODES.hardBreak)
      runs.push([{ text: '\n', isStruck: false }])
    else if (child instanceof Y.XmlElement && depth < NODE_DEPTH) children.push(nodeOf(child, depth + 1))
  }
  return { type: element.nodeName, attrs: element.getAttributes(), ...joinRuns(runs.flat()), children }
}

const PLACE = 'at-'
/** Whether a block has an id of its own; one that has none is named by its place. */
export const isNamed = ({ id }: Pick<Block, 'id'>): boolean => !id.startsWith(PLACE)

export const idOfPlace = (place: number): BlockId => BlockId.parse(`${PLACE}${place}`)

export const idOrPlace = (id: unknown, place: number): BlockId =>
  BlockId.safeParse(id).data ?? idOfPlace(place)

export const toHeadingLevel = (value: unknown): HeadingLevel =>
  HEADING_LEVELS.find((level) => level === value) ?? 1

const layoutOf = ({ textAlign, indent }: Attributes = {}): Layout =>
  layoutFields({ align: textAlign, indent })

const deepText = ({ text, marks = [], children }: TextNode): MarkedText =>
  joinMarkedText(
    [{ words: text, marks }, ...children.map(deepText)].filter(({ words }) => words !== ''),
    '\n',
  )

const Span = (most: number) => z.int().min(2).max(most).optional().catch(undefined)
const Covered = z.object({ rowspan: Span(CELL_ROWS), colspan: Span(CELL_COLUMNS) })

/** What a merged cell covers. */
export function coveredBy(attrs: Attributes): { rows?: number; columns?: number } {
  const { rowspan: rows, colspan: columns } = Covered.parse(attrs)
  return { ...(rows === undefined ? {} : { rows }), ...(columns === undefined ? {} : { columns }) }
}

/** Blocks of top-level nodes, in order, that follow so many blocks and tables. */
export function blocksOfNodes(nodes: readonly TextNode[], blocksBefore = 0, tablesBefore = 0): Block[] {
  const blocks: Block[] = []
  let tables = tablesBefore
  const place = (): number => blocksBefore + blocks.length
  const listItems = (list: TextNode, depth: number): void => {
    const ordered = list.type === NODES.orderedList
    for (const [index, item] of list.children.entries()) {
      const own = item.children.filter(
        (child) => child.type !== NODES.bulletList && child.type !== NODES.orderedList,
      )
      const lines = own.filter(({ type }) => type !== NODES.image).map(deepText)
      blocks.push({
        id: idOrPlace(item.attrs['id'], place()),
        kind: 'listItem',
        ...blockText(joinMarkedText(lines, '\n')),
        list: { ordered, depth, index },
        ...layoutOf(own[0]?.attrs),
      })
      for (const child of item.children) if (!own.includes(child)) listItems(child, depth + 1)
    }
  }
  for (const node of nodes) {
    const { type, attrs, text, marks } = node
    const id = idOrPlace(attrs['id'], place())
    const around = {
      lead: Text.parse(attrs['lead'] ?? null),
      tail: Text.parse(attrs['tail'] ?? null),
      ...layoutOf(attrs),
      ...pageField(attrs['page']),
      ...(marks && { marks }),
      ...rowField(attrs['row']),
    }
    const number = Text.parse(attrs['number'] ?? null)
    const fix = packCorrections(attrs)
    if (type === NODES.heading)
      blocks.push({ id, kind: 'heading', text, level: toHeadingLevel(attrs['level']), number, ...around })
    else if (type === NODES.paragraph) blocks.push({ id, kind: 'paragraph', text, ...around })
    else if (type === NODES.goal) blocks.push({ id, kind: 'goal', text, number, fix, ...around })
    else if (type === NODES.monthlyItem) {
      const monthHeading = Text.parse(attrs['monthHeading'] ?? null)
      blocks.push({
        id,
        kind: 'monthlyItem',
        text,
        number,
        fix,
        months: Months.parse(attrs['months'] ?? ''),
        monthHeading,
        ...around,
      })
    } else if (type === NODES.bulletList || type === NODES.orderedList) listItems(node, 0)
    else if (type === NODES.table) {
      const rows = node.children.map(({ children }) =>
        children.map((cell) => ({ ...coveredBy(cell.attrs), node: cell })),
      )
      for (const [index, { node: cell, ...cellPlace }] of placeCells(rows).entries()) {
        const role = parseColumnRole(cell.attrs['columnRole'])
        blocks.push({
          id: idOrPlace(cell.attrs['id'], place()),
          kind: 'cell',
          ...blockText(deepText(cell)),
          ...layoutOf(cell.children[0]?.attrs),
          ...(index === 0 && pageField(attrs['page'])),
          ...rowField(cell.attrs['row']),
          cell: {
            table: tables,
            header: cell.type === NODES.tableHeader,
            ...cellPlace,
            ...(role === undefined ? {} : { role }),
            ...widthsField(cell.attrs['widths']),
          },
        })
      }
      tables += 1
    }
  }
  return blocks
}

export const bodyElements = (doc: Y.Doc): Y.XmlElement[] =>
  doc
    .getXmlFragment(BODY)
    .toArray()
    .filter((child) => child instanceof Y.XmlElement)

export const bodyNodes = (doc: Y.Doc): TextNode[] => bodyElements(doc).map((child) => nodeOf(child))

/** Converts no other block, so the id of a heading that has none of its own is not that of `blocksOfDoc`. */
export const headingsOf = (doc: Y.Doc): Block[] =>
  blocksOfNodes(bodyElements(doc).flatMap((child) => (child.nodeName === NODES.heading ? nodeOf(child) : [])))

/** A plan's text as plain data (shared/plan/blocks/block.ts). Nodes that we do not know are passed over, never an error. */
export function blocksOfDoc(doc: Y.Doc): { front: Front; blocks: Block[] } {
  return { front: frontOf(doc), blocks: blocksOfNodes(bodyNodes(doc)) }
}
