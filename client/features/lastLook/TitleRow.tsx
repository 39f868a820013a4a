import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Field } from '../../ui/Field.tsx'
import { useTextDraft } from '../../ui/useDraft.ts'
import { lastLookWords } from './messages.ts'
import { LastLookRow } from './LastLookRow.tsx'

const MAX_TITLE = 80

type Props = { journal: Journal; onTitle: (title: string) => void }

/** Asks for the title of a plan that has none. */
export function TitleRow({ journal, onTitle }: Props) {
  const words = useMessages(lastLookWords)
  const kept = useTextDraft(journal, 'missing title', words.untitled)
  const title = kept.value
  const run = (): void => {
    if (title.trim() === '') return
    onTitle(title.trim())
    kept.discard()
  }
  return (
    <LastLookRow tone="bad" action={{ name: words.setTitle, run }}>
      <Field
        label={words.untitled}
        maxLength={MAX_TITLE}
        value={title}
        onChange={kept.set}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || isImeKey(event.nativeEvent)) return
          event.preventDefault()
          run()
        }}
      />
    </LastLookRow>
  )
}
