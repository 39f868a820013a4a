/**
 * Patches that hold only words and structure, so that a redline shows what they do. Anyone who may comment may
 * suggest one. What is left out of both sides, such as a link or a correction, stays as it is in the plan.
 */
import { z } from 'zod'
import { CELL_COLUMNS, CELL_ROWS, HEADING_LEVELS } from '#shared/plan/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { NODES, TEXT_BLOCKS } from '../schema.ts'
import type { Patch } from './conflict.ts'
import { appendRun, HARD_BREAK, type Node, type Run, sameList, sameNode } from './node.ts'

const LIST = String.raw`\{"type":"(?:bullet|ordered)List","attrs":\{(?:"start":\d{1,6},?|"type":"[1aAiI]",?){0,2}\}\}`
/** A block's number is printed, but no redline shows it. */
const Label = z.string().regex(/^[\s\p{P}\p{N}一二三四五六七八九十]{0,12}$/u)

type Rule = { attrs: Readonly<Record<string, z.ZodType>>; children: readonly string[] }

const IN_LIST = {
  list: z.string().regex(new RegExp(String.raw`^\[${LIST}(?:,${LIST}){0,8}\]$`, 'u')),
  listItem: BlockId.or(z.literal('')),
  listRestart: z.literal(true),
}
const textBlock = (attrs: Rule['attrs'] = {}): Rule => ({
  attrs: { id: BlockId, ...IN_LIST, ...attrs },
  children: [],
})
const BLOCKS = [...TEXT_BLOCKS, NODES.table]
const CELL: Rule = {
  attrs: { id: BlockId, colspan: z.int().min(1).max(CELL_COLUMNS), rowspan: z.int().min(1).max(CELL_ROWS) },
  children: BLOCKS,
}
const RULES: Readonly<Record<string, Rule>> = {
  [NODES.paragraph]: textBlock(),
  [NODES.heading]: textBlock({ level: z.literal(HEADING_LEVELS), number: Label }),
  [NODES.goal]: textBlock({ number: Label }),
  [NODES.monthlyItem]: textBlock({
    number: Label,
    months: z.string().regex(/^(?:1[0-2]|[1-9])(?:,(?:1[0-2]|[1-9])){0,11}$/u),
    monthHeading: z.string().max(60),
  }),
  [NODES.table]: { attrs: IN_LIST, children: [NODES.tableRow] },
  [NODES.tableRow]: { attrs: {}, children: [NODES.tableCell, NODES.tableHeader] },
  [NODES.tableCell]: CELL,
  [NODES.tableHeader]: CELL,
}

/** The nodes without formats, corrections, images and whatever the schema does not allow. */
export function plainNodes(nodes: readonly Node[], allowed: readonly string[] = BLOCKS): Node[] {
  return nodes.flatMap(({ type, attrs, runs, children }): Node[] => {
    const rule = allowed.includes(type) ? RULES[type] : undefined
    if (rule === undefined) return []
    const plain: Run[] = []
    for (const { text, marks } of TEXT_BLOCKS.includes(type) ? runs : [])
      appendRun(plain, text, marks === HARD_BREAK && text === '\n' ? marks : '')
    const kept = Object.entries(attrs).filter(
      ([name, value]) => Object.hasOwn(rule.attrs, name) && rule.attrs[name]?.safeParse(value).success,
    )
    return [
      { type, attrs: Object.fromEntries(kept), runs: plain, children: plainNodes(children, rule.children) },
    ]
  })
}

const isPlain = (nodes: readonly Node[]): boolean => sameList(nodes, plainNodes(nodes), sameNode)

/** `from` may also hold images, which the redline shows as deleted. */
export function isPlainPatch({ move, from, to }: Patch): boolean {
  return move.length === 0 && isPlain(to) && isPlain(from.filter(({ type }) => type !== NODES.image))
}
