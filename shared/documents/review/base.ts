/** The exported version: the plan's blocks, and how the Word file printed them. */
import type * as Y from 'yjs'
import { z } from 'zod'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { EventId } from '#shared/plan/ids.ts'
import { PlanFile } from '#shared/reading/inputs/planJson.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { AnnexIndex } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { type Node, ownText, StoredNode, withoutSource } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { tablePartCount } from '../export/tableGrid.ts'
import { PrintedText, printEditsOf } from './printedText.ts'
import { hashId } from './stamp.ts'
import { wordCellText, type WordBlock, WordBody } from './wordBody.ts'
import { readComments } from './wordComments.ts'

export type PrintedCell = { index: number; continues: boolean; blocks: Printed[] }
export type Printed = {
  text: string
  /** The node's index in its parent; -1 for a generated line, such as a month heading or the red head. */
  index: number
  numbered: boolean
  /** Generated text before and after the node's own. */
  prefix: string
  suffix: string
  rows?: PrintedCell[][] | undefined
}

const Printed: z.ZodType<Printed> = z.lazy(() =>
  z.object({
    text: z.string(),
    index: z.int(),
    numbered: z.boolean(),
    prefix: z.string(),
    suffix: z.string(),
    rows: z
      .array(z.array(z.object({ index: z.int(), continues: z.boolean(), blocks: z.array(Printed) })))
      .optional(),
  }),
)

/** `cells` has the text of each row, from the header to the totals. */
const BaseAnnex = AnnexIndex.extend({ cells: z.array(z.array(z.string())).min(1) })
export type BaseAnnex = z.infer<typeof BaseAnnex>

/** How a paper that is not printed as typed differs from its text, and all that is needed to read that text again. */
const Paper = z.object({
  front: PlanFile.shape.front,
  /** By the index of a text block. */
  edits: z.record(z.string(), z.array(z.object({ from: z.int(), to: z.int(), text: z.string() }))),
  /** Its table is the last one of `printed`. */
  annex: BaseAnnex.optional(),
})

/** Recognises a comment that the export wrote, without holding its words. */
export const commentDigest = ({ author, text }: { author: string; text: string }): string =>
  hashId(squeeze(author), squeeze(text))

const Placed = z.object({ thread: EventId.optional(), quote: z.string() })
const BaseComment = z.union([
  Placed.extend({ digest: z.string() }),
  // Stamps of formats 1 and 2 hold the words.
  Placed.extend({ author: z.string(), text: z.string() }).transform(({ author, text, ...placed }) => ({
    ...placed,
    digest: commentDigest({ author, text }),
  })),
])

export const Base = z.object({
  paper: Paper.optional(),
  body: z.array(StoredNode),
  printed: z.array(Printed),
  struck: z.string(),
  images: z.int(),
  comments: z.array(BaseComment),
})
export type Base = z.infer<typeof Base>

/** Without the white space and control characters that writers and word processors change. */
export const squeeze = (text: string): string => text.replace(/[\s\p{Cc}\p{Cs}\ufffe\uffff]/gu, '')

const columnsOf = (table: Node): number =>
  table.children.reduce(
    (most, { children }) =>
      Math.max(
        most,
        children.reduce((sum, { attrs }) => sum + (Number(attrs['colspan']) || 1), 0),
      ),
    0,
  )

function link(
  blocks: readonly WordBlock[],
  nodes: readonly Node[],
  labels: ReadonlyMap<unknown, TextBlock>,
): Printed[] {
  const printed = blocks.map(({ text, numbered, rows }): Printed => ({
    rows: rows && [],
    text,
    numbered,
    index: -1,
    prefix: '',
    suffix: '',
  }))
  let cursor = 0
  for (const [index, node] of nodes.entries()) {
    const { number = '', note = '' } = labels.get(node.attrs['id']) ?? {}
    const own = squeeze(ownText(node) + note)
    const isTable = node.type === NODES.table && node.children.some(({ children }) => children.length > 0)
    if (own === '' && !isTable) continue
    const parts = isTable ? tablePartCount(columnsOf(node)) : 1
    for (let place = cursor, block = blocks[place]; block; block = blocks[++place]) {
      const text = squeeze(block.text)
      if (isTable !== (block.rows !== undefined) || block.style === 'MonthHeading') continue
      if (!isTable && text !== own && text !== squeeze(number) + own) continue
      // The parts of a table that was too wide for Word match no node, so they count as generated.
      if (parts > 1) {
        cursor = place + parts
        break
      }
      const rows = block.rows?.map((cells, row) => {
        let count = 0
        return cells.map(({ blocks, continues }) => {
          const cell = continues ? undefined : node.children[row]?.children[count++]
          return {
            index: cell ? count - 1 : -1,
            continues,
            blocks: link(blocks, cell?.children ?? [], labels),
          }
        })
      })
      const prefix = text === own ? '' : number.trim()
      printed[place] = { text: block.text, numbered: block.numbered, index, prefix, suffix: note, rows }
      cursor = place + 1
      break
    }
  }
  return printed
}

export type ExportedText = Pick<Base, 'body'> & {
  paper: (Omit<z.infer<typeof Paper>, 'annex'> & { index: AnnexIndex | undefined }) | undefined
}

/** What `createBase` needs of a plan's text, which may change while its file is written. */
export function exportedText(doc: Y.Doc, fields: FieldPlacement | undefined): ExportedText {
  const body = readTree(doc).body.map(withoutSource)
  const rendered = fields && renderPlan(doc, fields)
  if (!fields || !rendered?.typed) return { body, paper: undefined }
  return {
    body,
    paper: { front: frontOf(doc), edits: printEditsOf(doc, rendered, fields), index: rendered.annex },
  }
}

/** `threads` has the thread of each comment in `xml.comments`. */
export function createBase(
  { body, paper }: ExportedText,
  rendered: readonly RenderedBlock[],
  xml: { document: string; comments: string | null },
  threads: readonly EventId[],
): Base {
  const { blocks, struck, images, ranges } = new WordBody(xml.document)
  const labels = new Map(
    [...walk(rendered)].flatMap((block) => ('runs' in block ? [[block.id, block] as const] : [])),
  )
  const comments = readComments(xml.comments, null, ranges).map(({ author, text, range }, index) => ({
    thread: threads[index],
    digest: commentDigest({ author, text }),
    quote: range?.text ?? '',
  }))
  const printed = link(blocks, new PrintedText(body, paper?.edits).body, labels)
  const base = { body, printed, struck, images, comments }
  if (paper === undefined) return base
  const { front, edits, index } = paper
  const cells = blocks.findLast(({ rows }) => rows)?.rows?.map((row) => row.map(wordCellText))
  return { ...base, paper: { front, edits, annex: index && cells && { ...index, cells } } }
}
