import type * as Y from 'yjs'
import { withSourceOffsets } from '#shared/reading/reader/sourceOffsets.ts'
import { renderPlan } from '#shared/reading/render/render.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { canonical } from '../journal.ts'
import { fingerprintOf, FROZEN_HEADER, type FrozenPlan } from './frozen.ts'

export type FrozenText = { canonical: string; fingerprint: string }

export function frozenPlanOf(doc: Y.Doc): FrozenPlan {
  const { document, plan } = renderPlan(doc)
  const { front, blocks } = blocksOfDoc(doc)
  return { ...FROZEN_HEADER, document, plan: withSourceOffsets(plan, front, blocks) }
}

/** A document's canonical form and its fingerprint. They depend on its content, not on its editing history. */
export function freeze(doc: Y.Doc): FrozenText {
  const text = canonical(frozenPlanOf(doc))
  return { canonical: text, fingerprint: fingerprintOf(text) }
}
