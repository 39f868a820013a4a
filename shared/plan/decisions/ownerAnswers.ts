/**
 * The keys of verdicts (verdicts.ts) that a person whom a row's sentence names is its owner. They have the block's id
 * and the name, so they hold when the other words change.
 */
import { memoizeWeak } from '../lib/memoize.ts'
import { decodeName, encodeName } from './nameKeys.ts'
import type { Verdicts } from './verdicts.ts'

export type OwnerAnswer = {
  block: string
  name: string
  kind: 'goal' | 'monthlyItem'
  /** The row is at `place`, from 0, among the `count` rows of its kind and block whose sentences have the name. */
  place: number
  count: number
  /** The block had no other row of its kind. While that is so, the name may stand anywhere in it. */
  isAlone: boolean
  /** Odd if it is given, and even if it is withdrawn. Released pages would take the verdict `wrong` for a dropped row. */
  turn: number
}

const KEY = /^(\S+) owner_(goal|monthlyItem)_(?:alone|(\d+)of(\d+))_(\d+)_(\w+)$/u

export function ownerKey({ block, name, kind, place, count, isAlone, turn }: OwnerAnswer): string {
  return `${block} owner_${kind}_${isAlone ? 'alone' : `${place}of${count}`}_${turn}_${encodeName(name)}`
}

function answerOf(key: string): OwnerAnswer[] {
  const [, block, kind, place, count = 1, turn, name] = KEY.exec(key) ?? []
  if (block === undefined || name === undefined) return []
  return [
    {
      block,
      name: decodeName(name),
      kind: kind === 'goal' ? kind : 'monthlyItem',
      place: Number(place ?? 0),
      count: Number(count),
      isAlone: place === undefined,
      turn: Number(turn),
    },
  ]
}

export const isGiven = ({ turn }: OwnerAnswer): boolean => turn % 2 === 1

/** The same for every turn of an answer. */
export const subjectOf = (answer: OwnerAnswer): string => ownerKey({ ...answer, turn: 0 })

/** The last turn of each answer. */
export function lastTurns(answers: readonly OwnerAnswer[]): OwnerAnswer[] {
  const inOrder = answers.toSorted((a, b) => a.turn - b.turn)
  return [...new Map(inOrder.map((one) => [subjectOf(one), one])).values()]
}

export type OwnerAnswers = ReadonlyMap<string, readonly OwnerAnswer[]>

const NONE: Verdicts = {}

const byBlock = memoizeWeak((verdicts: Verdicts): OwnerAnswers => {
  const keys = Object.keys(verdicts).filter((key) => verdicts[key] === 'right')
  return Map.groupBy(lastTurns(keys.flatMap(answerOf)), ({ block }) => block)
})

/** The `lastTurns`, by block. */
export const ownerAnswersOf = (verdicts: Verdicts = NONE): OwnerAnswers => byBlock(verdicts)
