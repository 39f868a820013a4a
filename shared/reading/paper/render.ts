import type * as Y from 'yjs'
import type { Block, FieldPlacement, Front } from '#shared/plan/blocks/block.ts'
import { pageField } from '#shared/plan/blocks/layout.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { readPlan } from '../reader/read.ts'
import { withoutStruck } from '../reader/text.ts'
import type { AnnexIndex, PrintedDocument } from '../render/annex.ts'
import { type RenderContext, NO_RENDER_CONTEXT, renderNode } from '../render/nodes.ts'
import { correctionNote } from '../render/notes.ts'
import { entriesByBlock } from '../render/printedFields.ts'
import { signatureLines } from '../render/signatures.ts'
import { RENDER_VERSION, type RenderedBlock, type RenderedDocument } from '../render/tree.ts'
import { isBlankParagraph, mayStartPage } from '../render/walk.ts'
import { taskTableOf } from '../table/table.ts'
import { annexTable } from './annexTable.ts'
import { withAnnex } from './attach.ts'
import { monthlessHeadings } from './monthlessHeadings.ts'
import { paragraphEdits, printedNodes } from './printedNodes.ts'

/** Imported numbers and month headings keep their source's line breaks, which the page does not show. */
const oneLine = (text: string): string => text.replace(/[\t\r\n]+/gu, ' ').trimStart()

/** The context of each top-level text block, in order. Ids cannot be the key: a merge may duplicate one. */
export function blockContexts(
  front: Front,
  blocks: readonly Block[],
  plan: Plan,
  signatureOf = signatureLines,
): RenderContext[] {
  const labels = blockLabels(front, blocks)
  const monthless = monthlessHeadings(front, blocks, plan)
  const signature = signatureOf(blocks)
  const corrected = new Map(
    [...plan.goals, ...plan.monthly]
      .filter(({ source, fixed }) => source === 'block' && fixed.length > 0)
      .map((one) => [one.block, one]),
  )
  return blocks.flatMap((block, index): RenderContext[] => {
    if (!TEXT_BLOCKS.includes(block.kind)) return []
    const text = monthless[index] || oneLine(labels[index]?.monthHeading ?? '').trimEnd()
    const months = (block.months ?? []).filter(Number.isInteger)
    const reading = corrected.get(block.id)
    return [
      {
        number: oneLine(labels[index]?.number ?? ''),
        month: text === '' ? null : { type: 'monthHeading', text, months },
        note: reading === undefined ? '' : correctionNote(block, reading, plan.lang),
        isSignature: signature.has(index),
      },
    ]
  })
}

/** A plan that has a name but no title line prints its name as the title. */
function missingTitle(title: string | null, blocks: readonly Block[]): RenderedBlock[] {
  if (!title || blocks.some(({ level, text }) => level === 0 || text.trim() === title)) return []
  const content = [{ type: 'text', text: title }]
  return renderNode({ type: NODES.heading, attrs: { level: 0 }, content }, NO_RENDER_CONTEXT)
}

function renderBody(nodes: readonly NodeJson[], contexts: readonly RenderContext[]): RenderedBlock[] {
  const remaining = contexts.values()
  const body = nodes.flatMap((node) =>
    renderNode(
      node,
      TEXT_BLOCKS.includes(node.type) ? (remaining.next().value ?? NO_RENDER_CONTEXT) : NO_RENDER_CONTEXT,
    ).map((block, index) =>
      index === 0 && mayStartPage(block) ? { ...block, ...pageField(node.attrs?.['page']) } : block,
    ),
  )
  // Trailing empty lines could add a blank page.
  return body.slice(0, body.findLastIndex((block) => !isBlankParagraph(block)) + 1)
}

/** A plan's paper, with the typed plan that was read on the way. */
export type RenderedPlan = PrintedDocument & { plan: Plan; annex?: AnnexIndex | undefined }

/** `placement` replaces the plan's own setting, and `read` and `signatureOf` today's rules. Does not change `doc`. */
export function renderPlan(
  doc: Y.Doc,
  placement?: FieldPlacement,
  read = readPlan,
  signatureOf = signatureLines,
): RenderedPlan {
  const { front, blocks } = blocksOfDoc(doc)
  const plan = read(front, blocks)
  const { lang, title } = plan
  const [nodes, contexts] = [storedNodes(doc), blockContexts(front, blocks, plan, signatureOf)]
  const top = missingTitle(title, blocks)
  const typed = [...top, ...renderBody(nodes, contexts)]
  const head = { version: RENDER_VERSION, lang, title, ...mastheadOf(front) } as const
  const fields = placement ?? front.fields
  const entries = fields && entriesByBlock(plan)
  if (!fields || !entries?.size) return { document: { ...head, blocks: typed }, plan }

  const printed = printedNodes(nodes, paragraphEdits(nodes, blocks, entries, fields, lang))
  if (fields === 'inline')
    return printed === nodes
      ? { document: { ...head, blocks: typed }, plan }
      : { document: { ...head, blocks: [...top, ...renderBody(printed, contexts)] }, plan, typed }
  // The annex shows corrected owners and amounts, so the text needs no notes.
  const withoutNotes = contexts.map((context) => ({ ...context, note: '' }))
  const { table, index } = annexTable(taskTableOf(plan, withoutStruck(blocks)), plan, front)
  const body = withAnnex([...top, ...renderBody(printed, withoutNotes)], table, lang)
  return { document: { ...head, blocks: body }, plan, typed, annex: index }
}

export const renderDocument = (doc: Y.Doc): RenderedDocument => renderPlan(doc).document
