/** A polished text may come from the paper, which has an annex in place of its fields. It then changes neither. */
import type * as Y from 'yjs'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { paragraphEdits } from '#shared/reading/paper/printedNodes.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { entriesByBlock } from '#shared/reading/render/printedFields.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { ANNEX_LABEL, isAnnexNote } from '#shared/writing/import/takeAnnex.ts'
import { type Printed, squeeze } from '../review/base.ts'
import { type PrintEdits, PrintedText } from '../review/printedText.ts'

type Body = readonly Node[]

const withoutMarkdown = (line: string): string => line.replace(/[#*\\]/gu, '').trim()

/** Cuts off the annex and the line that names it. The plan's own attachment of that name stays. */
export function withoutAnnex(pasted: string, printed: readonly Printed[]): { text: string; annex: string[] } {
  const lines = pasted.split(/\r\n?|\n/u)
  const words = lines.map(withoutMarkdown)
  const own = (text: string): number => printed.filter((line) => line.text === text).length
  const name = Object.values(PRINTED_WORDS)
    .map((one) => one.name)
    .find((one) => words.filter((text) => text === one).length > own(one))
  if (name === undefined) return { text: pasted, annex: [] }
  const title = words.lastIndexOf(name)
  const label = words.findLastIndex((text, at) => at < title && text !== '')
  const start = ANNEX_LABEL.test(words[label] ?? '') ? label : title
  const isAnnex = (at: number): boolean =>
    at >= start || (isAnnexNote(words[at] ?? '', name) && own(words[at] ?? '') === 0)
  return {
    text: lines.filter((_, at) => !isAnnex(at)).join('\n'),
    annex: words.filter((text, at) => isAnnex(at) && text !== ''),
  }
}

const labelsIn = (text: string): string[] => fieldsIn(text).map(({ name }) => name)

export type AnnexedFields = {
  /** The body that the pasted text is a revision of: the paper's, if none of the fields came back. */
  body: Body
  /** Gives a revision the fields that did not come back. */
  restore: (revised: Body) => Body
}

/** `body` is that of `doc`. Fields count as part of the text unless the plan or the pasted text has an annex. */
export function annexedFields(doc: Y.Doc, body: Body, pasted: string, hasAnnex: boolean): AnnexedFields {
  const { front, blocks } = blocksOfDoc(doc)
  if (front.fields !== 'annex' && !hasAnnex) return { body, restore: (revised) => revised }
  const plan = readPlan(front, blocks)
  const leaves = leavesOf(body)
  const edits = paragraphEdits(storedNodes(doc), blocks, entriesByBlock(plan), 'annex', plan.lang)
  /** The paper without the fields that a test picks. */
  const paperWithout = (picks: (words: string, id: string | undefined) => boolean): PrintedText => {
    const picked: PrintEdits = {}
    for (const [index, own] of edits) {
      const { id, text = '' } = leaves[index] ?? {}
      const omitted = own.filter((edit) => edit.text === '' && picks(text.slice(edit.from, edit.to), id))
      if (omitted.length > 0) picked[index] = omitted
    }
    return new PrintedText(body, picked, plan)
  }
  const paper = paperWithout(() => true)
  const printedLabels = leavesOf(paper.body).flatMap(({ text }) => labelsIn(text))
  const pastedWords = squeeze(pasted)
  const isPaper =
    labelsIn(pasted).length <= printedLabels.length &&
    paperWithout((words) => pastedWords.includes(squeeze(words))).body === body
  if (isPaper) return { body: paper.body, restore: (revised) => paper.restore(paper.body, revised) }
  const restore = (revised: Body): Body => {
    const texts = Map.groupBy(leavesOf(revised), ({ id }) => id)
    const known = new Set(leaves.map(({ id, text }) => `${id} ${text}`))
    const written = squeeze(
      [...texts.values()]
        .flat()
        .flatMap(({ id, text }) => (known.has(`${id} ${text}`) ? [] : text))
        .join(''),
    )
    // A field came back if its block still has that label, or if new words have the whole bracket.
    const partly = paperWithout((words, id) => {
      const labels = (texts.get(id) ?? []).flatMap(({ text }) => labelsIn(text))
      return !labelsIn(words).some((name) => labels.includes(name)) && !written.includes(squeeze(words))
    })
    return partly.restore(partly.body, revised)
  }
  return { body, restore }
}
