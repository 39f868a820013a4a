import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Contradiction } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { confirmWords } from '../../editor/commands/confirmWords.ts'
import { useMessages } from '../../i18n/messages.ts'
import { contradictionText } from '../check/contradictions.ts'
import { findingWords } from '../check/messages.ts'
import { lastLookWords } from './messages.ts'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'

type Props = {
  contradictions: readonly Contradiction[]
  editor: Editor | null
  onGo: (block: BlockId) => void
  edit: (change: () => void, message: string) => void
}

/** The first contradiction, with its two answers. */
export function ContradictionRow({ contradictions, editor, onGo, edit }: Props) {
  const { quoting } = useMessages(lastLookWords)
  const words = useMessages(findingWords)
  const [one] = contradictions
  if (one === undefined) return null
  return (
    <LastLookRow
      more={contradictions.length - 1}
      tone="warn"
      action={{ name: words.reword, run: () => onGo(one.block) }}
      alternative={
        editor?.isEditable
          ? {
              name: words.bothRight,
              run: () => edit(() => confirmWords(editor, one.judged), words.keptBoth),
            }
          : undefined
      }
    >
      {quoting(contradictionText(one), lastLookExcerpt(withoutLabelled(one.quote)))}
    </LastLookRow>
  )
}
