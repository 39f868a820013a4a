import type * as Y from 'yjs'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { earlierSignature, FROZEN_UPGRADES } from '#shared/upgrade/frozen/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { canonical } from '../journal.ts'
import { fingerprintOf, FROZEN_HEADER, type FrozenPlan } from './frozen.ts'

export type FrozenText = { canonical: string; fingerprint: string }

export function frozenPlanOf(doc: Y.Doc, read = readPlan, signatureOf = signatureLines): FrozenPlan {
  const { plan, ...text } = renderPlan(doc, undefined, read, signatureOf)
  const { front, blocks } = blocksOfDoc(doc)
  return { ...FROZEN_HEADER, ...text, plan: withSourceOffsets(plan, front, blocks) }
}

/**
 * A document's canonical form and its fingerprint. They depend on its content, not on its editing history. If
 * `expected` is the fingerprint of a form that shared/upgrade finds for the text, the result has that form.
 */
export function freeze(doc: Y.Doc, expected?: string): FrozenText {
  const text = canonical(frozenPlanOf(doc))
  const current = { canonical: text, fingerprint: fingerprintOf(text) }
  if (expected === undefined || current.fingerprint === expected) return current
  const { found } = upgrade(FROZEN_UPGRADES, {
    expected,
    freezeWith: (...rules) => frozenPlanOf(doc, ...rules),
  })
  return found ? { canonical: found, fingerprint: expected } : current
}

/** Whether a document prints the blocks that were frozen. */
export function hasFrozenText(doc: Y.Doc, frozen: FrozenPlan): boolean {
  const blocks = canonical(asTyped(frozen).blocks)
  return [signatureLines, earlierSignature].some(
    (signatureOf) => canonical(asTyped(renderPlan(doc, undefined, undefined, signatureOf)).blocks) === blocks,
  )
}
