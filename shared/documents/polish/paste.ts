/** Turns a pasted whole text into a new version, and a pasted part into suggestions. Both have their facts checked. */
import type * as Y from 'yjs'
import type { PlanState } from '#shared/record/subjects.ts'
import { MAX_FACT_CHANGES, MAX_FACT_LENGTH, type WordSource } from '#shared/record/threads.ts'
import { type FactWarning, readWarnings, writeWarnings } from '#shared/text/factWarnings.ts'
import { type Node, sameList, sameNode } from '#shared/text/merge/node.ts'
import { trimCommon } from '#shared/text/merge/applying/patchText.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { planLines } from '../review/planLines.ts'
import { rebuild, rebuildPart } from '../review/rebuild.ts'
import { type ReviewItem, revisionItems } from '../review/review.ts'
import { annexedFields, withoutAnnex } from './annexed.ts'
import { checkFacts, stillOpen, textOfNodes } from './check.ts'
import { copySectionsOf, withoutSheet } from './copy.ts'
import { factsIn } from './facts.ts'
import { withoutFraming } from './framing.ts'
import { locateRevisedLines, recognise } from './locateRevisedLines.ts'
import { readPastedRevision } from './readPastedRevision.ts'
import type { Review, Sources } from './sources.ts'

export type PasteScope = 'whole' | 'part'
/** `ignored` has the lines that were taken for remarks on the text. */
export type NewVersion = {
  scope: 'whole'
  ignored: string[]
  review: Review | null
  base: readonly Node[]
  body: readonly Node[]
  warnings: FactWarning[]
}
/** `sections` has the headings of those that came back, or is null for all. */
export type PastedSuggestions = {
  scope: 'part'
  ignored: string[]
  review: Review | null
  sections: string[] | null
  keptTables: number
  items: Iterable<ReviewItem>
}
type Options = { people: readonly string[]; sources: Sources | null; scope?: PasteScope | undefined }

const shorten = (text = ''): string => text.slice(0, MAX_FACT_LENGTH).toWellFormed()

/** Null if the text is not a revision of this plan. `doc` must not change while `items` is read; it is not written. */
export function readRevision(
  pasted: string,
  doc: Y.Doc,
  state: PlanState,
  { people, sources, scope }: Options,
): NewVersion | PastedSuggestions | null {
  const stored = planLines(doc)
  const { body } = stored
  const { text, annex } = withoutAnnex(withoutSheet(pasted), stored.printed)
  const fields = annexedFields(doc, body, text, annex.length > 0)
  const lines = fields.body === body ? stored : planLines(doc, fields.body)
  const { printed } = lines
  const { blocks, ignored: remarks } = withoutFraming(readPastedRevision(text, printed), printed)
  const ignored = [...remarks, ...annex]
  const match = recognise(lines, blocks, sources?.topics ?? '')
  if (match === null) return null
  const paragraphs = blocks.flatMap((block) => (block.rows ? [] : block.text))
  const review = sources && sources.review(paragraphs, people)
  const check = (nodes: readonly Node[]): FactWarning[] =>
    checkFacts(textOfNodes(body), textOfNodes(nodes), people, sources)
  if (scope === undefined ? match.isWhole : scope === 'whole') {
    const next = fields.restore(rebuild(lines, blocks))
    // A second round of polishing does not settle what the first one invented, nor miss it once it is gone.
    const earlier = readWarnings(doc)
    const found = check(next).filter(
      (one) => one.after || !earlier.some(({ after }) => after?.key === one.before?.key),
    )
    const warnings = [...stillOpen(earlier, textOfNodes(next)), ...found]
    return { scope: 'whole', ignored, review, base: body, body: next, warnings }
  }

  const span = locateRevisedLines(lines, blocks, match)
  const part = printed.slice(span.from, span.to)
  const revised = rebuildPart(lines.body, part, blocks)
  const wanted = fields.restore(revised)
  const warnings = check(wanted)
  const keysOf = (nodes: readonly Node[]): string[] =>
    factsIn(textOfNodes(nodes), people).map(({ key }) => key)
  const sourceOf = ({ from, to }: StoredChange): WordSource => {
    const { before: old, after: now } = trimCommon(keysOf(from), keysOf(to))
    const facts = warnings
      .filter(
        ({ before, after }) => (before && old.includes(before.key)) || (after && now.includes(after.key)),
      )
      .slice(0, MAX_FACT_CHANGES)
      .map(({ before, after }) => ({ before: shorten(before?.text), after: shorten(after?.text) }))
    return { author: '', origin: 'paste', ...(facts.length > 0 && { facts }) }
  }
  const sections = copySectionsOf(lines)
  const touched = sections.filter(({ from, to }) => from < span.to && to > span.from)
  const inner = touched.findLast(({ from, to }) => from <= span.from && to >= span.to)
  const outer = touched.filter((one) => !touched.some(({ from, to }) => from < one.from && to >= one.to))
  const isAll = touched.length === sections.length && (inner === undefined || span.from === 0)
  return {
    scope: 'part',
    sections: isAll ? null : (inner ? [inner] : outer).map(({ heading }) => heading),
    ignored,
    review,
    keptTables: part.filter(({ rows, index }) => rows && revised.some((node) => node === lines.body[index]))
      .length,
    items: revisionItems(doc, state, wanted, sourceOf),
  }
}

/** False if the text was edited after it was compared. */
export const isBaseUnchanged = (doc: Y.Doc, { base }: NewVersion): boolean =>
  sameList(readTree(doc).body, base, sameNode)

export function writeVersion(doc: Y.Doc, { body, warnings }: NewVersion): void {
  writeTree(doc, { ...readTree(doc), body })
  writeWarnings(doc, warnings)
}
