/** Everything that 检查 shows, as plain sentences for the command line and for assistants. */
import type * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { check, type Finding } from '#shared/plan/check/check.ts'
import { FINDING_TITLES } from '#shared/plan/check/checkWords.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { isIgnored as isIgnoredIn } from '#shared/text/ignoredFindings.ts'
import { withNotes } from '#shared/text/withNotes.ts'
import { questionsOf, questionText } from '../reader/gaps.ts'
import { makeReader, readPlan } from '../reader/read.ts'
import { contradictionsOf } from './contradictions/contradictions.ts'
import { proofread } from './proofread.ts'
import { proofMessage } from './words.ts'

export type ReportEntry = { kind: string; message: string; quote: string; block: BlockId }

/** What a stored plan keeps beside its text. */
type Stored = {
  addNotes?: (findings: Finding[]) => readonly Finding[]
  isIgnored?: (key: string) => boolean
  members?: readonly string[]
}

/** These run through a plan, and have one fix. */
const ONCE: ReadonlySet<Finding['kind']> = new Set(['masked-year', 'number-differs'])

/** The findings and the reader's questions, in the order of the text. */
export function checkReport(
  { front, blocks, plan }: { front: Front; blocks: readonly Block[]; plan: Plan },
  lang: Plan['lang'],
  { addNotes = (findings) => findings, isIgnored = () => false, members }: Stored = {},
): ReportEntry[] {
  const proofs = proofread({ plan, blocks, labels: blockLabels(front, blocks) })
  const clutter = new Set(
    proofs
      .flatMap(({ kind, places }) => (kind === 'clutter' ? places.filter(({ start }) => start === 0) : []))
      .map(({ block }) => block),
  )
  const isOwn = ({ block }: { block: BlockId }): boolean => !clutter.has(block)
  const contradictions = contradictionsOf(
    { ...makeReader()(front, blocks), front, isForProgram: true },
    members,
  )
  const found = addNotes([...check(plan, front, blocks), ...contradictions]).filter(
    (one) => isOwn(one) || one.kind === 'no-title' || one.kind === 'no-period',
  )
  const findings = [...Map.groupBy(found, ({ kind }) => kind)].flatMap(([kind, all]) =>
    (ONCE.has(kind) ? all.slice(0, 1) : all).map(({ quote, block }) => ({
      kind,
      message: FINDING_TITLES[lang][kind](ONCE.has(kind) ? all.length : 1),
      quote,
      block,
    })),
  )
  const questions = questionsOf({ plan, blocks, front })
    // The findings have these already.
    .filter((question) => isOwn(question) && question.kind !== 'year' && question.kind !== 'doubt')
    .map((question) => ({
      kind: `question-${question.kind}`,
      message: questionText(question, lang),
      quote: question.quote,
      block: question.block,
    }))
  const proofEntries = proofs
    .filter(({ key }) => !isIgnored(key))
    .map((proof) => ({
      kind: proof.kind,
      message: proofMessage(proof, lang),
      quote: proof.quote,
      block: proof.block,
    }))
  const order = new Map(blocks.map(({ id }, index) => [id, index]))
  return [...findings, ...proofEntries, ...questions].toSorted(
    (a, b) => (order.get(a.block) ?? 0) - (order.get(b.block) ?? 0),
  )
}

/** The report on a stored plan, with its draft notes and without the findings that a member dismissed. */
export function checkDoc(doc: Y.Doc, lang: Plan['lang'], members?: readonly string[]): ReportEntry[] {
  const text = blocksOfDoc(doc)
  const typed = { ...text, plan: readPlan(text.front, text.blocks) }
  return checkReport(typed, lang, {
    members,
    addNotes: (findings) => withNotes(findings, doc, typed),
    isIgnored: (key) => isIgnoredIn(doc, key),
  })
}
