/** A laptop edits a draft offline with a release's code, and returns after the server's upgrade. */
import * as Y from 'yjs'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { lineKind } from '#shared/plan/decisions/lines.ts'
import { markerLength } from '#shared/reading/reader/entries.ts'
import { readDecisions } from '#shared/text/decisions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { BODY } from '#shared/text/schema.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { lineMark } from '#shared/writing/fields/blockText.ts'
import { pinDecisions } from '#shared/writing/merge/lineDecisions.ts'
import { Versioner } from '#shared/writing/merge/version.ts'
import { Random } from '../../simulation/world/random.ts'
import { testId } from '../ids.ts'
import { chooseMine, mergeOnReturn } from '../rows/product.ts'
import type { Code } from './code.ts'
import { docOfUpdate, editAtRandom, idsFrom, type PlanFile, randomDraft, updateOf } from './drafts.ts'
import { differences, factsOf } from './facts.ts'

/** Both are Yjs states in base64: the draft as the laptop last synced it, and with its unsynced edits. */
export type Backlog = { seed: number; base: string; laptop: string }

const [LAPTOP, COLLEAGUE] = [2, 3]

function editedBy(code: Code, base: string, seed: number, client: number): Y.Doc {
  const doc = docOfUpdate(base, client)
  editAtRandom(code, doc, new Random(seed * 10 + client), idsFrom(`c${client}-`), 4)
  return doc
}

export function randomBacklog(code: Code, plans: readonly PlanFile[], seed: number): Backlog {
  const { update: base } = randomDraft(code, plans, seed)
  return { seed, base, laptop: updateOf(editedBy(code, base, seed, LAPTOP)) }
}

/** Today, a choice of kind makes its line one row. A release stored a mark and an answer, which keep their old reading. */
function undecided(doc: Y.Doc): Y.Doc {
  for (const { id, text, row } of blocksOfDoc(doc).blocks) {
    const is = chosenKindOf(row)
    if (is === undefined) continue
    const mark = lineMark(
      id,
      { start: markerLength(text), end: text.length },
      is === 'goal' ? is : 'monthlyItem',
    )
    const decisions = lineKind(id, readDecisions(doc)) ? {} : decisionsOf([{ about: 'line', block: id, is }])
    applyToDoc(doc, { steps: [{ type: 'mark', block: id, ...mark }], decisions }, testId)
  }
  for (const block of doc.getXmlFragment(BODY).toArray())
    if (block instanceof Y.XmlElement) block.removeAttribute('row')
  return doc
}

/** Stores the decisions in today's form, as any merge does. */
function migrate(doc: Y.Doc): void {
  const tree: Tree = readTree(doc)
  const { theirs, record } = pinDecisions({ base: tree, ours: tree, theirs: tree }, new Versioner(''))
  writeTree(doc, record(theirs, { keepsLines: true }))
}

/**
 * How the merged plan differs from the one that the same edits give if today's code makes them, before and after she
 * chooses her versions. Null if today's code writes those edits otherwise, so that nothing can be compared.
 */
export function mergeDifferences(today: Code, { seed, base, laptop }: Backlog): string[] | null {
  const [old, twin] = [docOfUpdate(laptop, LAPTOP), undecided(editedBy(today, base, seed, LAPTOP))]
  const factsIn = (doc: Y.Doc): string[] => factsOf(today, updateOf(doc))
  const wordsIn = (doc: Y.Doc): string => JSON.stringify(today.blocksOfDoc(doc).blocks)
  if (wordsIn(old) !== wordsIn(twin)) return null
  const colleague = editedBy(today, base, seed, COLLEAGUE)
  if (seed % 2 === 0) migrate(colleague)
  const [actual = [], expected = []] = [old, twin].map((ours) => {
    const { doc, conflicts } = mergeOnReturn(docOfUpdate(base), ours, colleague)
    const merged = factsIn(doc)
    const outcomes = conflicts.map((conflict) => `conflict ${chooseMine(doc, conflict)}`)
    return [
      ...factsIn(ours).map((fact) => `hers ${fact}`),
      ...merged,
      ...outcomes,
      ...factsIn(doc).map((fact) => `chosen ${fact}`),
    ]
  })
  return differences(expected, actual)
}
