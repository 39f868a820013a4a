import { equalityDeep } from 'lib0/function'
import { useEffectEvent, useLayoutEffect, useState } from 'react'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { MAX_ANSWER_LENGTH, type SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import type { DraftOptions } from '#shared/plugins/year/summary/draft.ts'
import { enteredFor, toldRows } from '#shared/plugins/year/summary/factSheet.ts'
import { summaryOutlineOf } from '#shared/plugins/year/summary/outline.ts'
import { writingRequest } from '#shared/plugins/year/summary/request.ts'
import { polishWords } from '../../../features/polish/messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import { Button } from '../../../ui/Button.tsx'
import { CopyButton } from '../../../ui/CopyButton.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { Checkbox, TextArea } from '../../../ui/Field.tsx'
import { useDraft } from '../../../ui/useDraft.ts'
import { useMe } from '../../../ui/useMe.ts'
import { useTask } from '../../../ui/useTask.ts'
import type { ViewProps } from '../progress/report/target.ts'
import { summaryWords } from './messages.ts'
import './summary.css'

type Props = ViewProps & {
  kind: SummaryKind
  /** With `isCopied`, the clerk is about to bring an assistant's answer. */
  onDraft: (options: DraftOptions, isCopied: boolean) => Promise<void>
  onClose: () => void
}

const QUESTIONS = ['honours', 'shortcomings', 'priorities'] as const

/** Asks for what no report says, and offers the two ways on. The answers are stored however it is left. */
export function SummaryForm({ view: { progress, journal }, kind, onDraft, onClose }: Props) {
  const words = useMessages(summaryWords)
  const { withAssistant, preview, privacy } = useMessages(polishWords)
  const committee = useMe().committee.name
  const task = useTask()
  const [table, setTable] = useState(false)
  const stored = (): SummaryAnswers => journal.state.get().summaryAnswers[kind]
  const [opened] = useState(stored)
  const kept = useDraft<SummaryAnswers>(journal, {
    name: `summary ${kind}`,
    label: words.write[kind],
    initial: {},
    words: (typed) => joinWords(...QUESTIONS.map((name) => typed[name])),
    basis: (typed) => QUESTIONS.map((name) => name in typed && opened[name]),
  })
  const changed = kept.value
  const answers = { ...stored(), ...changed }
  const entered = enteredFor(progress, kind, answers)
  const { lang } = entered.context
  const request = writingRequest(entered, committee, today())
  const { themes } = summaryOutlineOf(entered.context, answers.outline)

  const answer = (change: SummaryAnswers): void => kept.set({ ...changed, ...change })
  const save = (): void => {
    const latest = { ...stored(), ...changed }
    if (!equalityDeep(latest, stored()))
      journal.propose({ kind: 'summary-answered', summary: kind, answers: latest })
    kept.discard()
  }
  const draft = (isCopied: boolean): void => {
    save()
    task.run(() => onDraft({ answers, committee, table }, isCopied))
  }
  // A layout effect ends while the journal is still open.
  const onLeave = useEffectEvent(save)
  useLayoutEffect(() => () => onLeave(), [])
  return (
    <FormDialog help="summary" title={words.write[kind]} onClose={onClose}>
      <p className="soft">{toldRows(entered).length > 0 ? words.optional : words.empty}</p>
      {QUESTIONS.map((name) => (
        <TextArea
          key={name}
          lang={lang}
          maxLength={MAX_ANSWER_LENGTH}
          label={words.questions[name]}
          placeholder={words.examples[name]}
          value={answers[name] ?? ''}
          onChange={(value) => answer({ [name]: value })}
        />
      ))}
      <Checkbox label={words.table} checked={table} onChange={setTable} />
      {themes.some(({ entries }) => entries.some(({ photo }) => photo)) && (
        <Checkbox
          label={words.photos}
          checked={answers.photos ?? false}
          onChange={(photos) => answer({ photos })}
        />
      )}
      <div className="columns summary-ways">
        <section className="box padded stack compact">
          <CopyButton
            variant="primary"
            label={words.copy}
            text={request}
            disabled={task.isRunning}
            onCopied={() => draft(true)}
          />
          <p className="small">{withAssistant}</p>
          <p className="hint">{privacy}</p>
        </section>
        <section className="box padded stack compact">
          <Button disabled={task.isRunning} onClick={() => draft(false)}>
            {words.draft}
          </Button>
          <p className="small">{words.byHand}</p>
        </section>
      </div>
      <ErrorNote error={task.error} />
      <details>
        <summary>{preview}</summary>
        <p className="prewrap small" lang={lang}>
          {request}
        </p>
      </details>
    </FormDialog>
  )
}
