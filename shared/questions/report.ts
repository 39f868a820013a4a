/** The list of 检查 as plain sentences, for programs. */
import type * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { FINDING_TITLES } from '#shared/plan/check/checkWords.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { proofMessage } from '#shared/reading/proofreading/words.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { checkText } from './checkText.ts'
import { placesToCheck } from './placesToCheck.ts'
import { QUESTION_WORDS } from './words.ts'

export type ReportEntry = { kind: string; message: string; quote: string; block: BlockId }

/** What the server knows of a plan beside its text. */
export type CheckFacts = { members: readonly string[]; isFrozen: boolean }

/** One entry for each place, in the order of the text. The sentences are in the plan's language by default. */
export function checkReport(
  text: { front: Front; blocks: readonly Block[] },
  language?: Plan['lang'],
  stored?: CheckFacts & { doc: Y.Doc },
): ReportEntry[] {
  const { plan, front, contradictions, ...found } = checkText(text, stored?.doc, stored?.members)
  const { overspending, questions, findings, proofs } = placesToCheck(
    { ...text, plan, front, isFrozen: stored?.isFrozen },
    [...contradictions, ...found.findings],
    found.proofs,
  )
  const lang = language ?? plan.lang
  const { asks, overspent } = QUESTION_WORDS[lang]
  const entries = [
    ...(overspending ? [overspending] : []).map((one) => ({
      ...one,
      message: overspent(showAmount(one.excess, lang), showAmount(one.stated, lang), one.isAtLeast),
    })),
    ...questions.map((one) => ({ ...one, kind: `question-${one.kind}`, message: asks[one.kind] })),
    ...findings.map((one) => ({ ...one, message: FINDING_TITLES[lang][one.kind](1) })),
    ...proofs.map((one) => ({ ...one, message: proofMessage(one, lang) })),
  ]
  const order = new Map(text.blocks.map(({ id }, index) => [id, index]))
  return entries
    .map(({ kind, message, quote, block }) => ({ kind, message, quote, block }))
    .toSorted((a, b) => (order.get(a.block) ?? 0) - (order.get(b.block) ?? 0))
}

export const checkDoc = (doc: Y.Doc, facts: CheckFacts, lang?: Plan['lang']): ReportEntry[] =>
  checkReport(blocksOfDoc(doc), lang, { ...facts, doc })
