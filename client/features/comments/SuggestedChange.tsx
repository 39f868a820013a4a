import { useMemo, useState } from 'react'
import type * as Y from 'yjs'
import { withContexts } from '#shared/documents/export/comments.ts'
import { type SuggestionOfThread, suggestedFields } from '#shared/documents/fieldChanges/suggestedFields.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Redline } from '../../ui/Redline.tsx'
import { onScreen } from '../fieldChanges/fieldChanges.ts'
import { FieldLines } from '../fieldChanges/FieldLines.tsx'
import { commentWords } from './messages.ts'

type Props = { doc: Y.Doc; suggested: SuggestionOfThread; isLabelled?: boolean }

/** Reading, comparing and drawing more characters than this would keep a list of suggestions busy for seconds. */
const MAX_SHOWN_LENGTH = 10_000

function lengthOf({ patch, base }: SuggestionOfThread): number {
  const blocks = [...(patch?.from ?? []), ...(patch?.to ?? []), ...(base ? [base.block] : [])]
  return describe(blocks).length
}

/** What a suggestion changes. A very long one is shown on request. */
export function SuggestedChange(props: Props) {
  const { suggested } = props
  const words = useMessages(commentWords)
  const [isOpen, setOpen] = useState(false)
  const isLong = useMemo(() => lengthOf(suggested) > MAX_SHOWN_LENGTH, [suggested])
  if (isOpen || !isLong) return <ChangeDetails {...props} />
  return (
    <p>
      <Button small onClick={() => setOpen(true)}>
        {words.showLong}
      </Button>
    </p>
  )
}

/** The entry and its fields, and the words. */
function ChangeDetails({ doc, suggested, isLabelled = false }: Props) {
  const words = useMessages(commentWords)
  const lang = usePlanLang()
  const language = useLanguage()
  // The values are worded in the screen's language.
  const { text, entry, fields } = useMemo(() => {
    const [shown = suggested] = withContexts(doc, [suggested])
    return { language, text: suggestedText(shown), ...suggestedFields(doc, shown, onScreen()) }
  }, [doc, suggested, language])
  if (text === null) return null
  const label =
    text.after === '' ? words.suggestDelete : text.before === '' ? words.suggestAdd : words.changeTo
  // When one item only changes its month, the field's line replaces the redline.
  const isMonthMove =
    text.before === text.after &&
    !text.before.includes('\n') &&
    fields.some(({ field }) => field === 'months')
  return (
    <>
      <FieldLines fields={fields} />
      {fields.length === 0 && !text.before.includes(entry) && (
        <p className="soft" lang={lang}>
          {entry}
        </p>
      )}
      {!isMonthMove && (
        <p>
          {isLabelled && text.movesBelow === undefined && <strong>{label} </strong>}
          <Redline {...text} />
        </p>
      )}
    </>
  )
}
