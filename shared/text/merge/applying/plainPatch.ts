/**
 * Patches that hold only words and structure, so that a redline shows what they do. Anyone who may comment may
 * suggest one. What is left out of both sides, such as a link or a correction, stays as it is in the plan.
 */
import { z } from 'zod'
import { CELL_COLUMNS, CELL_ROWS, HEADING_LEVELS } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { NODES, TEXT_BLOCKS } from '../../schema.ts'
import {
  appendRun,
  HARD_BREAK,
  idsOf,
  isImage,
  type Node,
  type Run,
  sameList,
  sameNode,
  sameValue,
  StoredNode,
  withoutSource,
} from '../node.ts'
import { StoredChange } from '../storedChange.ts'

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
const BLOCKS: readonly string[] = [...TEXT_BLOCKS, NODES.table]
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

/** Equal for nodes that are the same, so that many images are not compared in pairs. */
const keyOf = ({ attrs, ...node }: Node): string =>
  JSON.stringify([
    Object.keys(attrs)
      .toSorted()
      .map((name) => [name, attrs[name]]),
    withoutSource({ ...node, attrs: {} }),
  ])

/** The nodes without formats, corrections and whatever the schema does not allow. Only `images` stay. */
export function plainNodes(nodes: readonly Node[], images?: ReadonlySet<string>, allowed = BLOCKS): Node[] {
  return nodes.flatMap((node): Node[] => {
    const { type, attrs, runs, children } = node
    if (isImage(node)) return images?.has(keyOf(node)) ? [withoutSource(node)] : []
    const rule = allowed.includes(type) ? RULES[type] : undefined
    if (rule === undefined) return []
    const plain: Run[] = []
    for (const { text, marks } of TEXT_BLOCKS.includes(type) ? runs : [])
      appendRun(plain, text, marks === HARD_BREAK && text === '\n' ? marks : '')
    const kept = Object.entries(attrs).filter(
      ([name, value]) => Object.hasOwn(rule.attrs, name) && rule.attrs[name]?.safeParse(value).success,
    )
    return [
      {
        type,
        attrs: Object.fromEntries(kept),
        runs: plain,
        children: plainNodes(children, undefined, rule.children),
      },
    ]
  })
}

/** It may move or delete an image, which the redline shows, but adds none. It moves no block that it does not show. */
export function plainPatch(patch: StoredChange): StoredChange {
  const images = new Set(patch.from.filter(isImage).map(keyOf))
  const [from, to] = [plainNodes(patch.from, images), plainNodes(patch.to, images)]
  const [fromIds, toIds] = [new Set(from.flatMap(idsOf)), new Set(to.flatMap(idsOf))]
  const places = patch.places
    ?.map((place) => ({ ...place, blocks: place.blocks.filter((id) => toIds.has(id)) }))
    .filter(({ blocks }) => blocks.length > 0)
  const move = places ? patch.move.filter((id) => fromIds.has(id) && toIds.has(id)) : []
  return { ...patch, ...(places && { places }), move, from, to }
}

export function isPlainPatch(patch: StoredChange): boolean {
  const { from, to, move, places } = plainPatch(patch)
  const hasPlainNodes = sameList([...patch.from, ...patch.to], [...from, ...to], sameNode)
  return hasPlainNodes && sameValue([patch.move, patch.places], [move, places])
}

/** The block that a suggested wording changes, where its quote starts in it, and its neighbours. */
export const WordingBase = StoredChange.pick({
  cell: true,
  after: true,
  before: true,
  preceding: true,
  tasks: true,
}).extend({
  block: StoredNode,
  offset: z.int().nonnegative(),
})
export type WordingBase = z.infer<typeof WordingBase>
