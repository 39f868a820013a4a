/** Guards on the merge of a change with its own blocks. */
import { wordDifference } from '#shared/plan/compare/wordDifference.ts'
import { NODES } from '../../schema.ts'
import { describe } from '../merging/conflict.ts'
import { idsOf, type Node } from '../node.ts'
import { type Body, firstIds, hasId } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'
import { rewritesBlocks } from './changeKind.ts'
import type { Guard } from './guard.ts'
import type { Trial } from './trial.ts'

type Texts = Record<'was' | 'wanted' | 'now' | 'merged', string>

/** A change stores only some rows of a table. The rows above and below those say nothing about its words. */
function withinStoredRows(nodes: Body, { from, to }: StoredChange): Body {
  const stored = new Set(firstIds([...from, ...to].flatMap(({ children }) => children)))
  const isStored = (row: Node): boolean => idsOf(row).some((id) => stored.has(id))
  return nodes.map((node) => {
    const rows = node.type === NODES.table ? node.children : []
    const [first, last] = [rows.findIndex(isStored), rows.findLastIndex(isStored)]
    return first < 0 ? node : { ...node, children: node.children.slice(first, last + 1) }
  })
}

const textsOf = ({ context, change, to, blocks, merged }: Trial): Texts => ({
  was: describe([...context, ...change.from]),
  wanted: describe([...context, ...to]),
  now: describe(withinStoredRows(blocks, change)),
  merged: describe(withinStoredRows(merged, change)),
})

function hasNewBlockAlready(trial: Trial): boolean {
  const { kind, context, change, to, blocks } = trial
  if (kind === 'insertion') return false
  const base = [...context, ...change.from]
  const added = firstIds(to.filter((node) => !base.some((old) => hasId(old, idsOf(node)))))
  const { now, merged } = textsOf(trial)
  return merged !== now && blocks.some((node) => hasId(node, added))
}

function doublesWords({ wanted, now, merged }: Texts): boolean {
  const doubled = merged.match(/(\p{P}?\p{L}{2,20})\1/gu) ?? []
  return doubled.some((words) => !wanted.includes(words) && !now.includes(words))
}

function repeatsClause({ was, wanted, now, merged }: Texts): boolean {
  // Clause by clause, because the punctuation may have been converted.
  const clauses = wordDifference(was, wanted).flatMap(({ kind, text }) =>
    kind === 'added' ? [text, ...text.split(/\p{P}/u)] : [],
  )
  return clauses.some((text) => {
    const count = (within: string): number => within.split(text).length
    return /\p{L}/u.test(text) && text.length > 1 && count(now) >= count(wanted) && count(merged) > count(now)
  })
}

/** The last three stop a clean merge that repeats text, as when the change was applied before and edited since. */
export const CLASHES: readonly Guard<Trial>[] = [
  {
    name: 'its blocks are gone',
    example: {
      base: 'a: Paint the hall. | b: Buy chairs.',
      wanted: 'a: Paint the hall. | b: Buy ten chairs.',
      current: 'a: Paint the hall.',
      also: 'the same words were edited',
    },
    outcome: 'missing',
    stops: ({ kind, blocks }) => rewritesBlocks(kind) && blocks.length === 0,
  },
  {
    name: 'the same words were edited',
    example: { base: 'a: Buy 10 chairs.', wanted: 'a: Buy 20 chairs.', current: 'a: Buy 12 chairs.' },
    stops: ({ hasClash }) => hasClash,
  },
  {
    name: 'its new block is there already',
    example: {
      base: 'a: Paint the hall. Buy chairs.',
      wanted: 'a: Paint the hall. | b: Buy chairs.',
      current: 'a: Paint the hall. Buy chairs. | b: Sell cakes.',
    },
    stops: hasNewBlockAlready,
  },
  {
    name: 'words would be doubled',
    example: {
      base: 'a: 慰问困难职工和退休教师。',
      wanted: 'a: 慰问困难职工和退休职工。',
      current: 'a: 慰问困难职工教师。',
    },
    stops: (trial) => doublesWords(textsOf(trial)),
  },
  {
    name: 'its new words are there already',
    example: {
      base: 'a: Paint the hall and buy chairs.',
      wanted: 'a: Paint the hall together and buy chairs.',
      current: 'a: Paint the hall and buy chairs together today.',
    },
    stops: (trial) => repeatsClause(textsOf(trial)),
  },
]
