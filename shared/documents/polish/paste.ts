/** Turns a pasted whole text into a new version, and a pasted part into suggestions. Both have their facts checked. */
import type * as Y from 'yjs'
import type { Entered } from '#shared/record/progress/factSheet.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { MAX_FACT_CHANGES, MAX_FACT_LENGTH, type WordSource } from '#shared/record/threads.ts'
import { type FactWarning, readWarnings, writeWarnings } from '#shared/text/factWarnings.ts'
import { at, type Node, sameList, sameNode } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import type { Edit, ManualEdit } from '../review/compare.ts'
import { fitLines } from '../review/fitLines.ts'
import { planLines } from '../review/planLines.ts'
import { rebuild } from '../review/rebuild.ts'
import type { ReviewItem } from '../review/review.ts'
import { revisionItems } from '../review/revision.ts'
import { checkFacts, stillOpen, textOfNodes } from './check.ts'
import { sectionsOf, withoutSheet } from './copy.ts'
import { factsIn } from './facts.ts'
import { withoutFraming } from './framing.ts'
import { locate, recognise } from './locate.ts'
import { readPasted } from './readPasted.ts'

export type Scope = 'whole' | 'part'
/** `ignored` has the lines that were taken for remarks on the text. */
export type NewVersion = {
  scope: 'whole'
  ignored: string[]
  base: readonly Node[]
  body: Node[]
  warnings: FactWarning[]
}
/** `sections` has the headings of those that came back, or is null for all. */
export type Suggested = {
  scope: 'part'
  ignored: string[]
  sections: string[] | null
  keptTables: number
  items: Iterable<ReviewItem>
}
type Options = { people: readonly string[]; entered: Entered | null; scope?: Scope | undefined }

function textsOf(body: readonly Node[], edit: Edit | ManualEdit): [before: string, after: string] {
  if (!('path' in edit)) return [edit.before, edit.after]
  const old = edit.path.reduce((nodes, index) => at(nodes, index).children, body).slice(edit.from, edit.to)
  return [textOfNodes(old), textOfNodes(edit.nodes)]
}

const shorten = (text = ''): string => text.slice(0, MAX_FACT_LENGTH).toWellFormed()

/** Null if the text is not a revision of this plan. `doc` must not change while `items` is read; it is not written. */
export function readRevision(
  pasted: string,
  doc: Y.Doc,
  state: PlanState,
  { people, entered, scope }: Options,
): NewVersion | Suggested | null {
  const lines = planLines(doc)
  const { body, printed } = lines
  const { blocks, ignored } = withoutFraming(readPasted(withoutSheet(pasted), printed), printed)
  const match = recognise(lines, blocks, entered ? [...entered.titles, entered.claims].join('\n') : '')
  if (match === null) return null
  const check = (nodes: readonly Node[]): FactWarning[] =>
    checkFacts(textOfNodes(body), textOfNodes(nodes), people, entered)
  if (scope === undefined ? match.isWhole : scope === 'whole') {
    const next = rebuild(lines, blocks)
    // A second round of polishing does not settle what the first one invented, nor miss it once it is gone.
    const earlier = readWarnings(doc)
    const found = check(next).filter(
      (one) => one.after || !earlier.some(({ after }) => after?.key === one.before?.key),
    )
    const warnings = [...stillOpen(earlier, textOfNodes(next)), ...found]
    return { scope: 'whole', ignored, base: body, body: next, warnings }
  }

  const span = locate(lines, blocks, match)
  const part = printed.slice(span.from, span.to)
  const fitted = fitLines({ body, printed: part }, blocks)
  // Outside the part, `rebuild` finds no line to revise and keeps each block.
  const warnings = check(rebuild({ body, printed: part }, blocks))
  const sourceOf = (edit: Edit | ManualEdit): WordSource => {
    const [old = [], now = []] = textsOf(body, edit).map((text) =>
      factsIn(text, people).map(({ key }) => key),
    )
    const facts = (sameList(old, now) ? [] : warnings)
      .filter(
        ({ before, after }) => (before && old.includes(before.key)) || (after && now.includes(after.key)),
      )
      .slice(0, MAX_FACT_CHANGES)
      .map(({ before, after }) => ({ before: shorten(before?.text), after: shorten(after?.text) }))
    return { author: '', origin: 'paste', ...(facts.length > 0 && { facts }) }
  }
  const sections = sectionsOf(lines)
  const touched = sections.filter(({ from, to }) => from < span.to && to > span.from)
  const inner = touched.findLast(({ from, to }) => from <= span.from && to >= span.to)
  const outer = touched.filter((one) => !touched.some(({ from, to }) => from < one.from && to >= one.to))
  const isAll = touched.length === sections.length && (inner === undefined || span.from === 0)
  return {
    scope: 'part',
    sections: isAll ? null : (inner ? [inner] : outer).map(({ heading }) => heading),
    ignored,
    keptTables: fitted.keptTables,
    items: revisionItems(doc, state, { ...fitted, body }, sourceOf),
  }
}

/** False if the text was edited after it was compared. */
export const isCurrent = (doc: Y.Doc, { base }: NewVersion): boolean =>
  sameList(readTree(doc).body, base, sameNode)

export function writeVersion(doc: Y.Doc, { body, warnings }: NewVersion): void {
  writeTree(doc, { ...readTree(doc), body })
  writeWarnings(doc, warnings)
}
