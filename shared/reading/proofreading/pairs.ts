/** Quotation marks and brackets without their other half. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type ProofHit, matchableText, type ProofRule } from './rule.ts'

const OPENERS = '“‘「『（(《〈【〔['
const CLOSERS = '”’」』）)》〉】〕]'
const MARK = /[“‘「『（(《〈【〔[”’」』）)》〉】〕\]"]/gu

/** Half-width and full-width marks pair with each other. */
const pairOf = (mark: string): number =>
  Math.max(...[OPENERS, CLOSERS].map((marks) => marks.indexOf(mark.replace(/[()]/u, '（').replace('"', '“'))))

type Mark = { at: number; pair: number; replacement?: string | undefined }
type Unpaired = { open: Mark[]; close: Mark[]; reversed: Mark[] }

/** 1) and a) number a list, ’ is an apostrophe, and 24" is a size. */
function isNoBracket(text: string, at: number): boolean {
  const before = text.slice(Math.max(0, at - 5), at)
  const mark = text.charAt(at)
  if (mark === '’') return /[A-Za-z]$/u.test(before) || /\d/u.test(text.charAt(at + 1))
  if (mark === '"') return /\d$/u.test(before)
  return (
    /[)）]/u.test(mark) &&
    /(?:^|[^\dA-Za-z])(?:\d{1,2}|[A-Za-z]|[ivx]{2,3}|[一二三四五六七八九十])$/u.test(before)
  )
}

/** A name or slogan is no longer than this. */
const MAX_QUOTED = 30

const unpairedIn = memoizeWeak((block: Block): Unpaired => {
  const text = matchableText(block)
  const stacks = new Map<number, Mark[]>()
  const close: Mark[] = []
  for (const { 0: mark, index: at } of text.matchAll(MARK)) {
    const pair = pairOf(mark)
    const stack = stacks.get(pair) ?? []
    stacks.set(pair, stack)
    if (OPENERS.includes(mark)) stack.push({ at, pair })
    else if (stack.pop() === undefined && !isNoBracket(text, at))
      (mark === '"' ? stack : close).push({ at, pair })
  }
  const reversed: Mark[] = []
  /** Two like quotation marks around a few words are a pair with one half the wrong way round. */
  const withoutReversed = (marks: readonly Mark[], areOpen: boolean): Mark[] => {
    const rest: Mark[] = []
    for (const mark of marks) {
      const first = rest.at(-1)
      const isPair = first?.pair === mark.pair && mark.pair < 4 && mark.at - first.at <= MAX_QUOTED
      if (first === undefined || !isPair || /[。；;]/u.test(text.slice(first.at, mark.at))) rest.push(mark)
      else {
        rest.pop()
        reversed.push(
          areOpen
            ? { ...mark, replacement: CLOSERS[mark.pair] }
            : { ...first, replacement: OPENERS[mark.pair] },
        )
      }
    }
    return rest
  }
  return {
    open: withoutReversed([...stacks.values()].flat(), true),
    close: withoutReversed(close, false),
    reversed,
  }
})

/** A quotation, or a line that was broken in copying, may close this many blocks later. */
const MAX_DISTANCE = 2

export const unpairedMarks: ProofRule = ({ blocks }) => {
  const all = blocks.map(unpairedIn)
  return blocks.flatMap((block, index): ProofHit[] => {
    const { open, close, reversed } = unpairedIn(block)
    if (open.length + close.length + reversed.length === 0) return []
    const closedLater = new Set(
      all.slice(index + 1, index + 1 + MAX_DISTANCE).flatMap((one) => one.close.map(({ pair }) => pair)),
    )
    const openedEarlier = new Set(
      all.slice(Math.max(0, index - MAX_DISTANCE), index).flatMap((one) => one.open.map(({ pair }) => pair)),
    )
    return [
      ...reversed,
      ...open.filter(({ pair }) => !closedLater.has(pair)),
      ...close.filter(({ pair }) => !openedEarlier.has(pair)),
    ].map(({ at, replacement }) => ({ kind: 'unpaired', block, start: at, end: at + 1, replacement }))
  })
}
