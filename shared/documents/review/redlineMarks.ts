/** Where an edited text differs from its original, for drawing in the edited one. */
import { redlineOf } from '#shared/plan/compare/wordDifference.ts'
import { alignTexts, changedRanges, unpairedRanges } from './align.ts'

/** A place in the edited lines. `removedLines` stood above `line`. */
export type RedlineMark = {
  kind: 'added' | 'removed' | 'removedLines'
  line: number
  offset: number
  text: string
}

/** Stands for the end of a block, which unlike a hard break is no character of a line. */
const BREAK = '\u2029'

/** Compares the lines as one text, so that words may pass from one to the next. */
function asOneText(before: readonly string[], after: readonly string[], line: number): RedlineMark[] {
  const marks: RedlineMark[] = []
  let offset = 0
  for (const { kind, text } of redlineOf(before.join(BREAK), after.join(BREAK))) {
    if (kind === 'removed') {
      marks.push({ kind, line, offset, text: text.replaceAll(BREAK, '¶') })
      continue
    }
    for (const [index, part] of text.split(BREAK).entries()) {
      if (index > 0) [line, offset] = [line + 1, 0]
      if (kind === 'added' && part !== '') marks.push({ kind, line, offset, text: part })
      offset += part.length
    }
  }
  return marks
}

function lineByLine(before: readonly string[], after: readonly string[], first: number): RedlineMark[] {
  const pairs = alignTexts(before, after)
  const reworded = pairs.flatMap(([a, b]) =>
    asOneText(before.slice(a, a + 1), after.slice(b, b + 1), first + b),
  )
  const replaced = unpairedRanges(pairs, before.length, after.length).flatMap((gap): RedlineMark[] => {
    const line = first + gap.after[0]
    const gone = before.slice(...gap.before).filter((text) => text.trim() !== '')
    const added = after
      .slice(...gap.after)
      .map((text, index): RedlineMark => ({ kind: 'added', line: line + index, offset: 0, text }))
    return [{ kind: 'removedLines', line, offset: 0, text: gone.join('\n') }, ...added]
  })
  return [...reworded, ...replaced].filter(({ text }) => text !== '')
}

const sizeOf = (marks: readonly RedlineMark[]): number =>
  marks.reduce((sum, { text }) => sum + text.length, 0)

/** Each run of changed lines is compared line by line, unless lines were split or joined and that marks more. */
export const redlineMarks = (before: readonly string[], after: readonly string[]): RedlineMark[] =>
  changedRanges([...before], [...after]).flatMap((gap) => {
    const [old, now, line] = [before.slice(...gap.before), after.slice(...gap.after), gap.after[0]]
    const separate = lineByLine(old, now, line)
    if (old.length === now.length || old.length === 0 || now.length === 0) return separate
    const joined = asOneText(old, now, line)
    return sizeOf(joined) < sizeOf(separate) ? joined : separate
  })
