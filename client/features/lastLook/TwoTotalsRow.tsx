import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import type { TextReview } from '#shared/documents/lastLook/lastLook.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type TotalFix, totalFixes } from '#shared/questions/oneTotal.ts'
import { applyToEditor } from '../../editor/commands/write.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { useMessages } from '../../i18n/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { LastLookRow } from './LastLookRow.tsx'
import { lastLookWords } from './messages.ts'

type Props = Pick<TextReview, 'twoTotals'> & {
  editor: Editor | null
  onGo: (block: BlockId) => void
  edit: (change: () => void, message: string) => void
}

const fixesOf = memoizeWeak((typed: TypedPlanState) => totalFixes(typed, newBlockId))

function fixesIn(editor: Editor | null): TotalFix[] {
  const typed = editor?.isEditable && typedPlanOf(editor.state)
  return typed ? fixesOf(typed) : []
}

/** Both totals, and the answers that leave one. */
export function TwoTotalsRow({ twoTotals, editor, onGo, edit }: Props): ReactNode {
  const words = useMessages(lastLookWords)
  if (twoTotals === null) return null
  const { inText, total } = twoTotals
  const labelOf = (fix: TotalFix): string => words.totalFixes[fix.name](sumText(fix.total))
  const press = (label: string): void => {
    // A colleague may have changed a figure since the button was drawn.
    const fix = fixesIn(editor).find((one) => labelOf(one) === label)
    if (editor && fix) edit(() => applyToEditor(editor, fix.change), words.oneTotal)
    else edit(() => undefined, '')
  }
  const [action, alternative] = [
    ...fixesIn(editor)
      .map(labelOf)
      .map((name) => ({ name, run: () => press(name) })),
    { name: words.edit, run: () => onGo(inText.block) },
  ]
  return (
    <LastLookRow tone="bad" {...{ action, alternative }}>
      {words.twoTotals(sumText(inText.amount), sumText(total))}
    </LastLookRow>
  )
}
