import type { Editor } from '@tiptap/core'
import { CalendarDays, Table, Target, TextAlignStart } from 'lucide-react'
import type { ReactNode } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ariaKeys, keysLabel } from '../../lib/shortcuts.ts'
import { lineSubject, lineAnswerOf } from './lines.ts'
import { answerWords } from './messages.ts'

/** Icons that other tools have, because a new one would load with the editor. */
const ICONS = { goal: Target, monthlyItem: CalendarDays, cost: Table, plain: TextAlignStart, mixed: Table }

/** Shows what the cursor's line was read as, and opens the line menu. */
export function LineButton({ editor, block }: { editor: Editor; block: BlockId }): ReactNode {
  const words = useMessages(answerWords)
  const { noted } = useMessages(commonWords)
  const state = usePlanSelector(editor, (typed) => {
    const subject = lineSubject(typed, block)
    return subject.lines.length === 0 ? null : (lineAnswerOf(typed, subject) ?? 'mixed')
  })
  if (state === null) return null
  const [Icon, label] = [ICONS[state], words.readAs(words.lines[state])]
  return (
    <button
      type="button"
      className="line-answer"
      title={noted(label, keysLabel('lineMenu'))}
      aria-label={label}
      aria-haspopup="menu"
      aria-keyshortcuts={ariaKeys('lineMenu')}
      // The text keeps the focus, which a phone needs to go on showing this.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => editor.emit('lineMenu', null)}
    >
      <Icon size={16} aria-hidden />
    </button>
  )
}
