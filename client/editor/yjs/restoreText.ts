import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { isVerdictKey } from '#shared/text/verdicts.ts'
import { editDirectly } from './editDirectly.ts'

/** Restores a whole version with its verdicts, which decide its rows and its total. The other settings stay (RULES W15). */
export function restoreText(editor: Editor, doc: Y.Doc, then: Y.Doc): void {
  const { front, body } = readTree(then)
  const settings = Object.entries(readTree(doc).front).filter(([key]) => !isVerdictKey(key))
  const verdicts = Object.entries(front).filter(([key]) => isVerdictKey(key))
  editDirectly(editor, doc, () =>
    writeTree(doc, { front: Object.fromEntries([...settings, ...verdicts]), body }),
  )
}
