import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { type Block, FIELD_PLACEMENTS, type Front } from '#shared/plan/blocks/block.ts'
import { EmbeddedFile, extractFile } from '#shared/plan/files/embeddedFile.ts'
import type { FileContent, FileContents, FileHash } from '#shared/plan/files/file.ts'
import { isClean } from '#shared/plan/files/prepareFile.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { Decision } from '#shared/plan/decisions/decision.ts'
import { decisionsOf, hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { blocksOfNodes, joinRuns, type TextNode } from '#shared/text/fromDoc.ts'
import { NODES, TEXT_SCHEMA, TEXT_BLOCKS } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { validateNodes } from '#shared/text/validateNodes.ts'
import { decisionsFromVerdicts } from '#shared/upgrade/front/verdictKeys.ts'

/** `version` is that of this envelope, `schema` that of the nodes in `body`. */
export const JSON_HEADER = { format: 'gongni-plan', version: 1, schema: TEXT_SCHEMA } as const

const Text = z.string().nullable()
const MastheadLine = z.string().max(MAX_LETTERHEAD_LENGTH).optional()
const Header = z.object({
  format: z.literal(JSON_HEADER.format),
  version: z.int().positive(),
  schema: z.int().positive(),
})
export const PlanFile = z.strictObject({
  ...Header.shape,
  /** The title and organisation are those that a member corrected. */
  front: z.strictObject({
    title: Text,
    organisation: Text,
    period: StoredPeriod.nullable(),
    kind: z.enum(['school-semester', 'company-year', 'home-scheme', 'other']).nullable(),
    numbering: z.array(z.string()).length(4).readonly(),
    letterhead: MastheadLine,
    documentNumber: MastheadLine,
    fields: z.enum(FIELD_PLACEMENTS).optional(),
    annexForm: z.literal('compact').optional(),
    annexVersion: z.literal(2).optional(),
    summary: SummaryRef.optional(),
    decisions: z.record(z.string(), Decision).optional(),
    /** Only shared/upgrade reads these. */
    verdicts: z.record(z.string(), z.enum(['right', 'wrong'])).optional(),
  }),
  /** ProseMirror nodes, as in shared/text/validateNodes.ts. */
  body: z.array(z.unknown()),
  /** The images. */
  files: z.array(EmbeddedFile).default([]),
  /** The typed plan, for other programs. An import reads it afresh from the body. */
  plan: z.unknown().optional(),
  /** The `income`, `spending` and what is `left`, if the plan has income. An import ignores them. */
  money: z.unknown().optional(),
  /** An adopted plan's `meeting`, `date` and `code`. An import is a new draft and ignores them. */
  adoption: z.unknown().optional(),
})

/** An imported plan. Only JSON gives `nodes`, which keep the marks and nesting that its blocks lack. */
export type PlanContent = { front: Front; blocks: Block[]; nodes?: NodeJson[]; files?: FileContents }

/** `at` is the path of the first invalid value. */
type JsonResult =
  | { ok: true; content: PlanContent }
  | { ok: false; why: 'invalid-json' | 'newer-json' | 'too-large'; at?: string }

/** Whether a text starts like JSON or contains our header, so that a damaged export is not read as prose. */
export const looksLikeJson = (text: string): boolean =>
  /^\s*(?:\[\s*)?\{\s*"|"format":\s*"gongni-plan"/u.test(text)

function textNode({ type, attrs = {}, content = [] }: NodeJson): TextNode {
  if (!TEXT_BLOCKS.includes(type)) return { type, attrs, text: '', children: content.map(textNode) }
  const runs = content.map((child) => ({
    text: child.type === NODES.hardBreak ? '\n' : (child.text ?? ''),
    isStruck: child.marks?.some((mark) => mark.type === 'strike') ?? false,
    readAs: child.marks?.find((mark) => mark.type === READ_AS)?.attrs,
  }))
  return { type, attrs, ...joinRuns(runs), children: [] }
}

export const contentOfNodes = (front: Front, nodes: NodeJson[]): PlanContent => ({
  front,
  blocks: blocksOfNodes(nodes.map(textNode)),
  nodes,
})

/** Reads a JSON export whole or not at all. */
export function readPlanJson(text: string): JsonResult {
  let json: unknown
  try {
    json = JSON.parse(text.trim())
  } catch {
    return { ok: false, why: 'invalid-json' }
  }
  const header = Header.safeParse(json).data
  if (header !== undefined && (header.version > JSON_HEADER.version || header.schema > JSON_HEADER.schema))
    return { ok: false, why: 'newer-json' }
  const file = failFast(PlanFile).safeParse(json)
  if (!file.success) return { ok: false, why: 'invalid-json', at: file.error.issues[0]?.path.join('.') ?? '' }
  const imageLength = file.data.files.reduce((sum, { base64 }) => sum + base64.length, 0)
  if (text.length - imageLength > MAX_IMPORT_BYTES) return { ok: false, why: 'too-large' }
  const { nodes, invalid } = validateNodes(file.data.body, { stopsAtFirst: true })
  if (invalid !== null) return { ok: false, why: 'invalid-json', at: invalid }
  const files = new Map<FileHash, FileContent>()
  for (const [index, embedded] of file.data.files.entries()) {
    const image = extractFile(embedded)
    if (image === null || !isClean(image.bytes))
      return { ok: false, why: 'invalid-json', at: `files[${index}]` }
    files.set(embedded.hash, image)
  }
  const { verdicts = {}, decisions: stored = {}, ...rest } = file.data.front
  const decisions = decisionsOf([...decisionsFromVerdicts(verdicts), ...Object.values(stored)])
  const front = hasDecisions(decisions) ? { ...rest, decisions } : rest
  return { ok: true, content: { ...contentOfNodes(front, nodes), files } }
}
