/** The frozen forms that releases gave a text, for a round whose stored copy is not at hand. */
import { type BlockContext, readBlock } from '#shared/reading/reader/entries.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { issuerLines } from '#shared/reading/render/issuerLines.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'
import { fingerprintOf, type FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { canonical } from '#shared/record/journal.ts'
import type { UpgradeStep } from '../step.ts'

/** `freezeWith` freezes the text with another reader and signature. `found` is the form with the `expected` fingerprint. */
export type FormSearch = {
  expected: string
  freezeWith: (read: typeof readPlan, signatureOf: typeof issuerLines) => FrozenPlan
  found?: string
}

/** Releases up to 0.8 printed just the issuer and the date as the signature. */
export const earlierSignature = issuerLines

/** The keys of a typed plan's entries that releases up to 0.5 did not have. */
const LATER_KEYS = new Set(['title', 'words', 'from', 'to', 'per', 'change', 'times', 'except'])

function asReleased({ plan, ...rest }: FrozenPlan): unknown {
  const { goals, monthly } = plan
  const entries: object = JSON.parse(
    JSON.stringify({ goals, monthly }, (key, value: unknown) => (LATER_KEYS.has(key) ? undefined : value)),
  )
  return { ...rest, plan: { ...plan, ...entries } }
}

const withoutRowNames = (context: BlockContext): BlockContext => ({
  ...context,
  cell: context.cell && { ...context.cell, owner: null, possibleOwner: null },
  columns: context.columns.map((role) => (role === 'owner' ? 'other' : role)),
  ownerAnswers: undefined,
})

/** Releases up to 0.9 gave "Book sale (Bristol)" to Bristol, whomever the row's other cells named. */
const readBracketOwners: typeof readPlan = (front, blocks) =>
  readPlan(front, blocks, (block, context) => {
    const reading = readBlock(block, context)
    if (!context.cell?.owner && !context.cell?.possibleOwner && !context.columns.includes('owner'))
      return reading
    const { goals, monthly } = readBlock(block, withoutRowNames(context))
    return {
      ...reading,
      goals: reading.goals.map((goal, at) => (goals[at]?.owners.length ? goals[at] : goal)),
      monthly: reading.monthly.map((item, at) => (monthly[at]?.owner ? monthly[at] : item)),
    }
  })

/** Releases up to 0.8 printed every target in its usual form: "up to 20" for "under 20". */
const readUsualTargets: typeof readPlan = (...text) => {
  const plan = readBracketOwners(...text)
  return { ...plan, goals: plan.goals.map(({ strict: _strict, targetEntered: _entered, ...goal }) => goal) }
}

/** Releases up to 0.6 did not account for the text's sums, in the typed plan or in the annex. */
const readWithoutSums: typeof readPlan = (...text) => {
  const { costs: _costs, budget: _budget, ...earlier } = readUsualTargets(...text)
  return earlier
}

const trying =
  (
    read: typeof readPlan,
    signatureOf: typeof issuerLines,
    formOf = (frozen: FrozenPlan): unknown => frozen,
  ) =>
  (search: FormSearch): FormSearch => {
    if (search.found) return search
    const found = canonical(formOf(search.freezeWith(read, signatureOf)))
    return fingerprintOf(found) === search.expected ? { ...search, found } : search
  }

export const FROZEN_UPGRADES: readonly UpgradeStep<FormSearch>[] = [
  {
    name: 'entries have no titles or words',
    writtenUpTo: '0.5',
    up: trying(readWithoutSums, earlierSignature, asReleased),
  },
  {
    name: 'the text’s sums are not accounted for',
    writtenUpTo: '0.6',
    up: trying(readWithoutSums, earlierSignature),
  },
  {
    name: 'usual targets and a short signature',
    writtenUpTo: '0.8',
    up: trying(readUsualTargets, earlierSignature),
  },
  {
    name: 'a name in brackets overrides those of its row',
    writtenUpTo: '0.9',
    up: trying(readBracketOwners, signatureLines),
  },
]
