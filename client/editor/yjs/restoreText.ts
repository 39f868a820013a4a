import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import { carryPositions, commentedText } from '#shared/text/carryPositions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writePeriod } from '#shared/text/period.ts'
import { FRONT } from '#shared/text/roots.ts'
import { isDecisionKey } from '#shared/text/decisionKeys.ts'
import { periodOfText } from '#shared/writing/period.ts'
import { undoManagerOf } from './binding.ts'
import { editDirectly } from './editDirectly.ts'

/** Restores a whole version with its decisions and its period, which decide its rows and its total. The other settings stay (RULES W15). */
export function restoreText(editor: Editor, doc: Y.Doc, then: Y.Doc): void {
  const { front, body } = readTree(then)
  const settings = Object.entries(readTree(doc).front).filter(([key]) => !isDecisionKey(key))
  const decisions = Object.entries(front).filter(([key]) => isDecisionKey(key))
  undoManagerOf(editor.state)?.addToScope(doc.getMap(FRONT))
  editDirectly(editor, doc, () => {
    writeTree(doc, { front: Object.fromEntries([...settings, ...decisions]), body })
    writePeriod(doc, periodOfText(blocksOfDoc(then)))
  })
  doc.transact(() => carryPositions(doc, commentedText(then)))
}
