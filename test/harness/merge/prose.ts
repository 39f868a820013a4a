/** Plain text as a document, and a later version of it as a person would type it. A line is a paragraph. */
import { diffArrays } from 'diff'
import * as Y from 'yjs'
import { readTree } from '#shared/text/merge/tree.ts'
import { textOf } from '#shared/text/merge/node.ts'
import { BODY, NODES } from '#shared/text/schema.ts'
import { fork } from './replicas.ts'

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' })
const wordsOf = (line: string): string[] => Array.from(segmenter.segment(line), ({ segment }) => segment)

export const linesOf = (doc: Y.Doc): string[] => readTree(doc).body.map(textOf)

/** A line that starts with a form feed is a heading. */
function addParagraph(doc: Y.Doc, index: number, line: string): void {
  const element = new Y.XmlElement(line.startsWith('\f') ? NODES.heading : NODES.paragraph)
  element.setAttribute('id', `p${doc.clientID}x${Y.getState(doc.store, doc.clientID)}`)
  element.insert(0, [new Y.XmlText(line)])
  doc.getXmlFragment(BODY).insert(index, [element])
}

function retype(doc: Y.Doc, index: number, before: string, after: string): void {
  const text = (doc.getXmlFragment(BODY).get(index) as Y.XmlElement).get(0) as Y.XmlText
  let offset = 0
  for (const { value, added, removed } of diffArrays(wordsOf(before), wordsOf(after))) {
    const words = value.join('')
    if (added) text.insert(offset, words)
    if (removed) text.delete(offset, words.length)
    else offset += words.length
  }
}

/** A line that shares half of the words with an old one is an edit of it. */
function isEditOf(before: readonly string[], after: readonly string[]): boolean {
  const known = new Set(before)
  return 4 * after.filter((word) => known.has(word)).length >= before.length + after.length
}

function replaceLines(doc: Y.Doc, start: number, before: string[], after: string[]): void {
  const parts = diffArrays(before.map(wordsOf), after.map(wordsOf), { comparator: isEditOf })
  let [old, fresh] = [0, 0]
  for (const { added, removed, count } of parts) {
    for (let step = 0; step < count; step++) {
      if (removed) doc.getXmlFragment(BODY).delete(start + fresh)
      else if (added) addParagraph(doc, start + fresh, after[fresh] ?? '')
      else retype(doc, start + fresh, before[old] ?? '', after[fresh] ?? '')
      if (!added) old++
      if (!removed) fresh++
    }
  }
}

/** A replica of `base` on which somebody has changed the text to `lines`, word by word. */
export function typed(clientID: number, base: Y.Doc, lines: string[]): Y.Doc {
  const doc = fork(clientID, base)
  let index = 0
  let [before, after]: [string[], string[]] = [[], []]
  const flush = (): void => {
    replaceLines(doc, index, before, after)
    index += after.length
    ;[before, after] = [[], []]
  }
  doc.transact(() => {
    for (const { value, added, removed } of diffArrays(linesOf(base), lines)) {
      if (removed) before = value
      else if (added) after = value
      else {
        flush()
        index += value.length
      }
    }
    flush()
  })
  return doc
}

/** The three documents of a merge. */
export function documentsOf(base: string[], ours: string[], theirs: string[]): [Y.Doc, Y.Doc, Y.Doc] {
  const doc = typed(1, fork(1), base)
  return [doc, typed(3, doc, ours), typed(2, doc, theirs)]
}
