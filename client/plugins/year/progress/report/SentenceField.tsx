import { useLayoutEffect, useRef } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { MAX_SENTENCE_LENGTH } from '#shared/record/progress/events.ts'
import { type Named, proposeSentence } from '#shared/plugins/year/progress/sentence.ts'
import { Button } from '../../../../ui/Button.tsx'
import { TextArea } from '../../../../ui/Field.tsx'
import { useWords } from '../useWords.ts'
import type { ReportChanges, ReportDraft } from './draft.ts'

type Props = { row: Named; draft: ReportDraft; lang: Plan['lang']; onChange: (change: ReportChanges) => void }

/** What the summary will print. It follows the other fields until it is edited, and prints the proposal if emptied. */
export function SentenceField({ row, draft, lang, onChange }: Props) {
  const { words } = useWords()
  const field = useRef<HTMLTextAreaElement>(null)
  const isGoal = row.kind === 'goal'
  const proposal = proposeSentence(row, draft, lang)
  const shown = proposal || (isGoal ? '' : row.title)
  const value = draft.sentence ?? shown
  // All of it must be in view.
  useLayoutEffect(() => {
    const box = field.current
    if (box === null) return
    box.style.height = 'auto'
    box.style.height = `${box.scrollHeight + box.offsetHeight - box.clientHeight}px`
  })
  const isEdited = !isGoal && value !== shown
  const hint = isGoal ? words.goalPrintHint : proposal ? words.printHint : words.bareHint
  return (
    <div className="report-sentence">
      <TextArea
        ref={field}
        rows={1}
        lang={lang}
        label={isGoal ? words.goalPrints : words.prints}
        placeholder={shown}
        maxLength={MAX_SENTENCE_LENGTH}
        value={value}
        onChange={(text) => onChange({ sentence: text.replaceAll('\n', '') })}
      />
      <p className="soft">
        {isEdited ? words.editedHint : hint}{' '}
        {isEdited && (
          <Button
            variant="quiet"
            small
            onClick={() => {
              onChange({ sentence: undefined })
              field.current?.focus()
            }}
          >
            {words.rewrite}
          </Button>
        )}
      </p>
    </div>
  )
}
