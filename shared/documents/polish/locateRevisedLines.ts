/** Finds the part of a plan that pasted text revises. */
import { similarity } from '#shared/plan/compare/similarity.ts'
import { at } from '#shared/text/merge/node.ts'
import type { Printed } from '../review/base.ts'
import { comparedLineKey, pairUnits, unitKey, unitsOf } from '../review/lineUnits.ts'
import type { PlanLines } from '../review/planLines.ts'
import type { WordBlock } from '../review/wordBody.ts'
import { printedLevel, copySectionsOf, type LineSpan } from './copy.ts'
import { matchingTerms } from './terms.ts'

/** Two committees' plans may share 0.4 of their terms and a heavy rewrite 0.25, so in between the lines decide. */
const SURE_OVERLAP = 0.45
const MIN_OVERLAP = 0.2
const MIN_LIKENESS = 0.3
/** The share of the reported words that any rewrite of a summary keeps. */
const MIN_REPORTED = 0.45

/** The run of lines that shares most terms with the pasted text, by the Dice coefficient. */
function bestSpan({ printed }: PlanLines, blocks: readonly WordBlock[]): LineSpan & { overlap: number } {
  const pasted = blocks.flatMap(({ text }) => matchingTerms(text))
  const groups = [...Map.groupBy(pasted, (term) => term)]
  const ids = new Map(groups.map(([term], id) => [term, id]))
  const counts = Int32Array.from(groups, ([, { length }]) => length)
  const lines = printed.map(({ text }) => {
    const terms = matchingTerms(text)
    return { size: terms.length, shared: terms.flatMap((term) => ids.get(term) ?? []) }
  })
  let best = { from: 0, to: 0, overlap: 0 }
  for (const [from, first] of lines.entries()) {
    if (first.shared.length === 0) continue
    const left = counts.slice()
    let [size, hits] = [pasted.length, 0]
    for (let to = from; to < lines.length && (2 * pasted.length) / size > best.overlap; to++) {
      size += at(lines, to).size
      for (const id of at(lines, to).shared) if ((left[id] = at(left, id) - 1) >= 0) hits++
      if ((2 * hits) / size > best.overlap) best = { from, to: to + 1, overlap: (2 * hits) / size }
    }
  }
  return best
}

/** The mean likeness of the lines, taken in order. A rewrite keeps the order of its points when it keeps few words. */
function likeness({ printed }: PlanLines, span: LineSpan, blocks: readonly WordBlock[]): number {
  const units = unitsOf(printed.slice(Math.max(0, span.from - 2), span.to + 2))
  const pairs = pairUnits(units, blocks)
  // Every schedule has the same month headings.
  const others = pairs.filter(([a]) => at(units, a).line.index >= 0)
  const sum = others.reduce(
    (total, [a, b]) => total + similarity(unitKey(at(units, a)), comparedLineKey(at(blocks, b).text)),
    0,
  )
  return sum / Math.max(1, Math.max(blocks.length, span.to - span.from) - (pairs.length - others.length))
}

const termsIn = (lines: readonly { text: string }[]): Set<string> =>
  new Set(lines.flatMap(({ text }) => matchingTerms(text)))
const sizeOf = (all: readonly (Printed | WordBlock)[]): number =>
  all.reduce((size, { text, rows }) => size + (rows ? 0 : text.length), 0)

/** Summaries share their template sentences, so only the words of the reports tell one from another. */
function keepsReported(part: readonly Printed[], blocks: readonly WordBlock[], reported: string): boolean {
  const [own, pasted] = [termsIn(part), termsIn(blocks)]
  const terms = [...new Set(matchingTerms(reported))].filter((term) => own.has(term))
  return terms.length < 5 || terms.filter((term) => pasted.has(term)).length >= MIN_REPORTED * terms.length
}

/** Null if the text is unrelated. It is whole if it has the title and half of the words, or spans all sections. */
export function recognise(
  lines: PlanLines,
  blocks: readonly WordBlock[],
  reported: string,
): (LineSpan & { isWhole: boolean }) | null {
  const { printed } = lines
  const best = bestSpan(lines, blocks)
  const [first] = printed
  const hasTitle =
    first && printedLevel(lines, first) === 0 && similarity(first.text, blocks[0]?.text ?? '') >= 0.5
  const sections = copySectionsOf(lines)
  const spansAll = sections.length > 1 && sections.every(({ from, to }) => from < best.to && to > best.from)
  const isLong = 2 * sizeOf(blocks) >= sizeOf(printed)
  // An assistant's summary may be far longer than the material, and share little else with it.
  const isWritten =
    reported !== '' && sizeOf(blocks) > sizeOf(printed) && keepsReported(printed, blocks, reported)
  if (isWritten && (hasTitle || spansAll || blocks.length > 2)) return { ...best, isWhole: true }
  const isWhole = isLong && (hasTitle === true || spansAll)
  const part = isWhole ? printed : printed.slice(best.from, best.to)
  if (best.overlap < MIN_OVERLAP || !keepsReported(part, blocks, reported)) return null
  // A restructured text keeps no order, so its title or its reports vouch for it.
  const isVouched =
    isLong && (reported !== '' || comparedLineKey(first?.text ?? '') === comparedLineKey(at(blocks, 0).text))
  return isVouched || best.overlap >= SURE_OVERLAP || likeness(lines, best, blocks) >= MIN_LIKENESS
    ? { ...best, isWhole }
    : null
}

/**
 * The lines that a part revises. Those missing from the start or end of a section count as deleted only if at least half
 * of the section came back, and its heading never does: people paste single paragraphs, and answers get cut off.
 */
export function locateRevisedLines(lines: PlanLines, blocks: readonly WordBlock[], best: LineSpan): LineSpan {
  const { printed } = lines
  const starts = printed.flatMap((line, place) => (printedLevel(lines, line) === null ? [] : place))
  const sectionAt = (place: number): LineSpan => ({
    from: starts.findLast((start) => start <= place) ?? 0,
    to: starts.find((start) => start > place) ?? printed.length,
  })
  // A short line at either end weighs too little for the overlap to include it.
  const keys = new Set(blocks.map(({ text }) => comparedLineKey(text)))
  const isBack = (place: number): boolean =>
    place in printed && keys.has(comparedLineKey(at(printed, place).text))
  let { from, to } = best
  while (isBack(from - 1)) from--
  while (isBack(to)) to++
  const wide = printed.slice(sectionAt(Math.max(0, from - 1)).from, sectionAt(to).to)
  const units = unitsOf(wide)
  const inOrder = new Set(pairUnits(units, blocks).map(([a]) => at(units, a).line))
  const paired = printed.flatMap((line, place) =>
    inOrder.has(line) || (from <= place && place < to && isBack(place)) ? place : [],
  )
  const [first = from, last = to - 1] = [paired[0], paired.at(-1)]
  const isWhole = (section: LineSpan): boolean =>
    2 * paired.filter((place) => place >= section.from && place < section.to).length >=
    section.to - section.from
  const [head, tail] = [sectionAt(first), sectionAt(last)]
  return {
    from: isWhole(head) ? Math.min(first, head.from + Number(starts.includes(head.from))) : first,
    to: isWhole(tail) && last > tail.from ? tail.to : last + 1,
  }
}
