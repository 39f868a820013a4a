import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { ALIGNMENTS } from '#shared/plan/blocks/align.ts'
import { CELL_COLUMNS, CELL_ROWS, COLUMN_ROLES, HEADING_LEVELS } from '#shared/plan/blocks/block.ts'
import { STORED_WIDTHS } from '#shared/plan/blocks/columns.ts'
import { FileHash, Pixels } from '#shared/plan/files/file.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { ImageSize } from '#shared/plan/blocks/image.ts'
import { MAX_INDENT, ORIENTATIONS } from '#shared/plan/blocks/layout.ts'
import { READ_AS, ReadAs } from '#shared/plan/blocks/readAs.ts'
import { storedCorrections } from '#shared/upgrade/text/corrections/steps.ts'
import { mayLink } from './mayLink.ts'
import { isFixAttribute } from './roots.ts'
import { ATTRIBUTES, LINK, MARKS, NODE_DEPTH, NODES, TEXT_BLOCKS } from './schema.ts'
import { LINE_ROWS } from '#shared/plan/blocks/row.ts'
import type { NodeJson } from './toNodes.ts'

const BLOCKS = [...TEXT_BLOCKS, NODES.bulletList, NODES.orderedList, NODES.table, NODES.image]

type NodeRule = { children: readonly string[]; attributes: readonly string[] }

const textBlock = (defaults: object): NodeRule => ({
  children: ['text', NODES.hardBreak],
  attributes: [...Object.keys(defaults), 'textAlign', 'indent', 'page'],
})
const CELL: NodeRule = {
  children: BLOCKS,
  attributes: ['id', 'rowspan', 'colspan', 'colwidth', 'align', 'columnRole', 'widths', 'row'],
}

/** The editor's schema, restated without TipTap. A test keeps the two equal. */
export const NODE_RULES: Readonly<Record<string, NodeRule>> = {
  [NODES.heading]: textBlock(ATTRIBUTES.heading),
  [NODES.paragraph]: textBlock(ATTRIBUTES.paragraph),
  [NODES.goal]: textBlock(ATTRIBUTES.goal),
  [NODES.monthlyItem]: textBlock(ATTRIBUTES.monthlyItem),
  [NODES.bulletList]: { children: [NODES.listItem], attributes: [] },
  [NODES.orderedList]: { children: [NODES.listItem], attributes: ['start', 'type'] },
  [NODES.listItem]: { children: BLOCKS, attributes: ['id'] },
  [NODES.table]: { children: [NODES.tableRow], attributes: ['page'] },
  [NODES.tableRow]: { children: [NODES.tableCell, NODES.tableHeader], attributes: [] },
  [NODES.tableCell]: CELL,
  [NODES.tableHeader]: CELL,
  [NODES.image]: { children: [], attributes: [...Object.keys(ATTRIBUTES.image), 'textAlign'] },
  [NODES.hardBreak]: { children: [], attributes: [] },
}

const Text = z.string()
const correctionIn = (name: string): z.ZodType<string> =>
  Text.refine((json) => json === '' || storedCorrections({ [name]: json }).length > 0)

/** Attributes that are not free text. */
const VALUES: Readonly<Record<string, z.ZodType<string | number | number[]>>> = {
  id: BlockId,
  level: z.literal(HEADING_LEVELS),
  months: Text.regex(/^(?:(?:1[0-2]|[1-9])(?:,(?:1[0-2]|[1-9]))*)?$/u),
  textAlign: z.enum(ALIGNMENTS),
  align: z.enum(ALIGNMENTS),
  indent: z.int().min(1).max(MAX_INDENT),
  page: z.enum(ORIENTATIONS),
  widths: Text.regex(STORED_WIDTHS),
  columnRole: z.enum(COLUMN_ROLES),
  row: z.enum(LINE_ROWS),
  file: FileHash,
  width: Pixels,
  height: Pixels,
  size: ImageSize,
  start: z.int(),
  rowspan: z.int().min(1).max(CELL_ROWS),
  colspan: z.int().min(1).max(CELL_COLUMNS),
  colwidth: z.array(z.number().nonnegative()).max(CELL_COLUMNS),
  ...Object.fromEntries(
    Object.keys(ATTRIBUTES.goal)
      .filter(isFixAttribute)
      .map((name) => [name, correctionIn(name)]),
  ),
}

const Mark = z.union([
  z.strictObject({ type: z.literal(READ_AS), attrs: ReadAs.strict() }),
  z.strictObject({ type: z.enum(MARKS).exclude(['link']) }),
  z.strictObject({
    type: z.literal('link'),
    attrs: z.strictObject({
      href: Text.refine(mayLink),
      rel: z.literal(LINK.rel),
      target: z.literal(LINK.target),
    }),
  }),
])
const Marks = z.array(Mark).refine((marks) => new Set(marks.map(({ type }) => type)).size === marks.length)

/** One level only: recursion is done by hand so that its depth is bounded. */
const ShallowNode = z.union([
  z.strictObject({ type: z.literal('text'), text: Text.min(1), marks: Marks.exactOptional() }),
  z.strictObject({
    type: Text.refine((type) => type !== 'text'),
    attrs: z.record(Text, z.unknown()).default({}),
    content: z.array(z.unknown()).default([]),
  }),
])

/** Checks a body against the text schema. Returns its valid part, and the path of the first thing left out. */
export function validateNodes(
  body: readonly unknown[],
  { stopsAtFirst = false } = {},
): { nodes: NodeJson[]; invalid: string | null } {
  let invalid: string | null = null
  const reject = (path: string): [] => {
    invalid ??= path
    return []
  }
  const visit = (
    values: readonly unknown[],
    allowed: readonly string[],
    parent: string,
    depth: number,
  ): NodeJson[] =>
    values.flatMap((value, index): NodeJson[] => {
      if (stopsAtFirst && invalid !== null) return []
      const path = `${parent}[${index}]`
      const node = failFast(ShallowNode).safeParse(value).data
      if (node === undefined || !allowed.includes(node.type) || depth > NODE_DEPTH) return reject(path)
      if ('text' in node) return [node]
      const { children = [], attributes = [] } = NODE_RULES[node.type] ?? {}
      const attrs = Object.keys(node.attrs)
        .toSorted()
        .flatMap((name) => {
          if (!attributes.includes(name)) return reject(`${path}.attrs`)
          const parsed = (VALUES[name] ?? Text).safeParse(node.attrs[name])
          return parsed.success ? [[name, parsed.data] as const] : reject(`${path}.attrs.${name}`)
        })
      const content = visit(node.content, children, `${path}.content`, depth + 1)
      return [{ type: node.type, attrs: Object.fromEntries(attrs), content }]
    })
  const nodes = visit(body, BLOCKS, 'body', 1)
  return { nodes, invalid }
}
