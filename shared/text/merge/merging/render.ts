import type { Hunk, ClusterHunks } from './hunks.ts'
import { mergeMarks } from '../marks.ts'
import { appendRun, at, opposite, type Run } from '../node.ts'
import { compareHunks, swallows } from './overlap.ts'
import { isBreak, type Token } from '../tokens.ts'

/** A block of merged text, and the break that starts it. */
export type Rendered = { start: Token; runs: Run[] }

/** New text takes a mark that the other side put on all that it replaces, or on both its neighbours. */
function inheritMarks({ base, kept }: ClusterHunks, hunk: Hunk, marks: string): string {
  const around = hunk.removed.length > 0 ? hunk.removed : [base[hunk.from - 1], base[hunk.from]]
  const inherited = [around[0], around.at(-1)].map((token) => {
    const [before, after] = [token?.marks[0], kept[opposite(hunk.side)].get(token)?.marks[0]]
    return before === undefined || after === undefined ? marks : mergeMarks(before, marks, after)
  })
  return (inherited[0] === inherited[1] ? inherited[0] : null) ?? marks
}

/** Applies compatible hunks to the base; null if marks clash or text is left outside any block. */
export function render(script: ClusterHunks, hunks: readonly Hunk[]): Rendered[] | null {
  const { base, kept } = script
  const blocks: Rendered[] = []
  // A deleted block's break is still needed if the other side joined more text to that block.
  let spare: Token | undefined
  let isValid = true
  const emit = (token: Token, merge: (marks: string, unit: number) => string | null): void => {
    const start = isBreak(token) ? token : spare
    if (start !== undefined) blocks.push({ start, runs: [] })
    spare = undefined
    const runs = blocks.at(-1)?.runs
    for (const [unit, marks] of token.marks.map(merge).entries()) {
      if (runs === undefined || marks === null) isValid = false
      else appendRun(runs, token.text.charAt(unit), marks)
    }
  }
  let position = 0
  const copyUntil = (end: number): void => {
    for (; position < end; position++) {
      const token = at(base, position)
      const [ours, theirs] = [kept.ours.get(token), kept.theirs.get(token)]
      emit(token, (marks, unit) =>
        mergeMarks(marks, ours?.marks[unit] ?? marks, theirs?.marks[unit] ?? marks),
      )
    }
  }
  const effective = hunks.filter((inner) => !hunks.some((outer) => swallows(outer, inner)))
  for (const hunk of effective.sort((a, b) => compareHunks(a, b, base))) {
    copyUntil(hunk.from)
    for (const token of hunk.inserted) emit(token, (marks) => inheritMarks(script, hunk, marks))
    if ((hunk.endsBlock || blocks.length === 0) && !hunk.inserted.some(isBreak))
      spare =
        hunk.removed.findLast((token) => isBreak(token) && kept[opposite(hunk.side)].has(token)) ?? spare
    position = Math.max(position, hunk.to)
  }
  copyUntil(base.length)
  return isValid ? blocks : null
}
