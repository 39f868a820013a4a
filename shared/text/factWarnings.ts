/** What a pasted version says differently, until the chair settles it. Keys of `front`: synced, but never adopted. */
import type * as Y from 'yjs'
import { z } from 'zod'
import type { Block } from '#shared/plan/blocks/block.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const PREFIX = 'fact.1.'

/** `key` is the same for all wordings of it. A date is a `figure`, and `work` is a reported row. */
const Fact = z.object({
  kind: z.enum(['figure', 'name', 'honour', 'work']),
  text: z.string(),
  key: z.string(),
  clause: z.string(),
})
export type Fact = z.infer<typeof Fact>

/** Only `after`: nobody entered it. Only `before`: it was left out. Both: it was changed. */
const FactWarning = z.object({ before: Fact.optional(), after: Fact.optional() })
export type FactWarning = z.infer<typeof FactWarning>

export const warningId = ({ before, after }: FactWarning): string =>
  PREFIX + hashOf(`${before?.key}\n${after?.key}`).toString(36)

/** Replaces the stored warnings. */
export function writeWarnings(doc: Y.Doc, warnings: readonly FactWarning[]): void {
  for (const old of readWarnings(doc)) settleWarning(doc, old)
  for (const one of warnings) doc.getMap(FRONT).set(warningId(one), JSON.stringify(FactWarning.parse(one)))
}

export const settleWarning = (doc: Y.Doc, warning: FactWarning): void =>
  doc.getMap(FRONT).delete(warningId(warning))

/** Skips unreadable ones. */
export const readWarnings = (doc: Y.Doc): FactWarning[] =>
  [...doc.getMap(FRONT).entries()].flatMap(
    ([key, value]) => (key.startsWith(PREFIX) && parseUntrustedJson(FactWarning, value)) || [],
  )

/** A warning's words, and the block that has them. What was left out is at the top. */
export function placeOfWarning(
  { before, after }: FactWarning,
  blocks: readonly Block[],
): (Pick<Block, 'text'> & { block: Block['id'] }) | null {
  // The clause of a monthly item begins with its month, which the block's text lacks.
  const parts = after ? [after.clause, after.clause.replace(/^(?:\d+月 )+/u, ''), after.text] : []
  const [block = blocks[0]] = parts.flatMap((part) => blocks.find(({ text }) => text.includes(part)) ?? [])
  return block ? { block: block.id, text: (after ?? before)?.text ?? '' } : null
}
