import type { Block } from '#shared/plan/blocks/block.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { BlockLabel } from '#shared/plan/numbering/numbering.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { ProofPlace, ProofFinding, ProofKind } from './finding.ts'
import { fullySimplified } from './script.ts'

export type ProofText = { plan: Plan; blocks: readonly Block[]; labels: readonly BlockLabel[] }

/** One occurrence of a fault. Hits of one kind with the same `group` become one finding. */
export type ProofHit = {
  kind: ProofKind
  block: Block
  start: number
  end: number
  replacement?: string | undefined
  detail?: string | undefined
  /** Without one, the hit is identified by the words around it. */
  group?: string | undefined
}

export type ProofRule = (text: ProofText) => readonly ProofHit[]

/** A block's text for matching: Simplified, with ASCII digits and struck words blanked. Offsets are unchanged. */
export const matchableText = memoizeWeak(({ text, marks = [] }: Block): string =>
  marks
    .filter(({ name }) => name === 'strike')
    .reduce(
      (rest, { from, to }) => rest.slice(0, from) + '\0'.repeat(to - from) + rest.slice(to),
      fullySimplified(narrow(text)),
    ),
)

/** A rule that looks at one block at a time. Unchanged blocks are not read again. */
export function blockRule(find: (text: string, block: Block) => Omit<ProofHit, 'block'>[]): ProofRule {
  const hitsOf = memoizeWeak((block: Block) =>
    find(matchableText(block), block).map((hit) => ({ ...hit, block })),
  )
  return ({ blocks }) => blocks.flatMap(hitsOf)
}

export const rangeOfMatch = ({ index, 0: text }: RegExpExecArray): Pick<ProofHit, 'start' | 'end'> => ({
  start: index,
  end: index + text.length,
})

const CONTEXT = 14

/** The hit with the nearest words of its sentence. */
function quoteOf({ block: { text }, start, end }: ProofHit): Pick<ProofFinding, 'quote' | 'quoteStart'> {
  const before = text
    .slice(Math.max(0, start - CONTEXT), start)
    .replace(/^(?:.*[。；;！？\n]|\p{Cs})?\s*/su, '')
  const after = text.slice(end, end + CONTEXT).replace(/(?:[。；;！？\n].*|\p{Cs})$/su, '')
  return { quote: before + text.slice(start, end) + after.trimEnd(), quoteStart: start - before.length }
}

const placeOf = ({ block, start, end, replacement }: ProofHit): ProofPlace => ({
  block: block.id,
  start,
  text: block.text.slice(start, end),
  ...(replacement !== undefined && { replacement }),
})

export function findingsOfHits(hits: readonly ProofHit[]): ProofFinding[] {
  const keyOf = (hit: ProofHit): string =>
    `${hit.kind}.${hashOf(hit.group ?? `${quoteOf(hit).quote} ${hit.detail ?? ''}`).toString(36)}`
  return [...Map.groupBy(hits, keyOf)].flatMap(([key, [first, ...others]]): ProofFinding[] => {
    if (first === undefined) return []
    const { kind, block, detail = '' } = first
    const places = [placeOf(first), ...others.map(placeOf)] as const
    return [{ kind, block: block.id, ...quoteOf(first), places, detail, key }]
  })
}
