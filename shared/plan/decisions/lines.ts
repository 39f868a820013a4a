/** The decisions that belong to a whole line, and so hold however it is retyped. */
import type { Decision, DecisionAbout, SeenPart } from './decision.ts'
import { decidedBlocks, decisionOn, type Decisions, filterDecisions } from './decisions.ts'

export type LineKind = NonNullable<DecisionAbout<'line'>['is']>
export type PartsOf = DecisionAbout<'parts'>['of']

export const lineKind = (block: string, decisions: Decisions | undefined): LineKind | undefined =>
  decisionOn({ about: 'line', block }, decisions)?.is ?? undefined

/** A sum or a row as it was at its line's last decision, with what has been decided about it. */
export type Seen = SeenPart & { decision: DecisionAbout<'sum' | 'row'> | undefined }

export function seenIn(block: string, of: PartsOf, decisions: Decisions | undefined): Seen[] {
  const { parts = [] } = decisionOn({ about: 'parts', block, of }, decisions) ?? {}
  return parts.map((seen) => {
    const ref = { block, part: seen.part }
    const decision =
      of === 'sums'
        ? decisionOn({ about: 'sum', ...ref }, decisions)
        : decisionOn({ about: 'row', ...ref }, decisions)
    return { ...seen, decision }
  })
}

/** Whether a decision follows its sum or row through edits. A confirmation is only about the words that she saw. */
export const isLasting = (decision: Seen['decision']): boolean =>
  decision?.about === 'sum' ? decision.role !== null : decision?.is === 'dropped'

export const isOfLine = ({ about }: Decision): boolean => about === 'line' || about === 'parts'

const isInForce = (one: Decision): boolean =>
  one.about === 'line' ? one.is !== null : one.about === 'parts' && one.parts.length > 0

/** The lines whose decisions follow their edits. */
export const followedLines = (decisions: Decisions | undefined): ReadonlySet<string> =>
  decidedBlocks(decisions, isInForce)

/** Whether the reader takes a decision to whatever sums and rows its line has now. */
export const reachesParts = (one: Decision): boolean =>
  one.about === 'parts' || (one.about === 'line' && one.is === 'plain')

/** Decisions that apply only to the exact words that they name. The writer tracks words itself, and works on these. */
export const pinned = (decisions: Decisions | undefined): Decisions =>
  filterDecisions(decisions, (one) => !reachesParts(one))
