import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { fixPlaces } from '../../editor/commands/fixPlaces.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useTask } from '../../ui/useTask.ts'
import { lastLookWords } from './messages.ts'
import { LastLookRow } from './LastLookRow.tsx'

type Props = { doc: Y.Doc; editor: Editor | null; edit: (change: () => void, message: string) => void }

/** Offers to convert a Traditional plan of a committee that writes Simplified. */
export function ScriptRow({ doc, editor, edit }: Props) {
  const words = useMessages(lastLookWords)
  const task = useTask()
  const convert = async (own: Editor): Promise<void> => {
    const { simplifications } = await import('./simplify.ts')
    const places = simplifications(blocksOfDoc(doc).blocks)
    edit(() => asOneUndo(own, () => fixPlaces(own, places)), words.simplified)
  }
  const action = editor?.isEditable
    ? { name: words.simplify, run: () => task.run(() => convert(editor)) }
    : undefined
  return (
    <LastLookRow tone="warn" action={action}>
      {words.traditional}
      <ErrorNote error={task.error} />
    </LastLookRow>
  )
}
