import type { SummaryKind } from '#shared/plan/summaryRef.ts'
import { PROGRESS_WORDS } from '#shared/record/progress/words.ts'
import { MAX_ANSWER_LENGTH, type RowChoice, type SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import type { Context } from '#shared/year/summary/context.ts'
import type { Entry } from '#shared/year/summary/entries.ts'
import { asName } from '#shared/year/summary/text.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { outlineWords } from './outlineMessages.ts'
import { entryText } from './OutlineRow.tsx'

type Props = {
  context: Context
  kind: SummaryKind
  entries: readonly Entry[]
  answers: SummaryAnswers
  onAnswer: (change: SummaryAnswers) => void
  onChoose: (choice: RowChoice) => void
}

/** The lists that start empty, with the unfinished rows beside them. */
export function OutlineClosing({ context, kind, entries, answers, onAnswer, onChoose }: Props) {
  const words = useMessages(outlineWords)
  const { lang } = context
  const { noted, status } = PROGRESS_WORDS[lang]
  const unfinished = entries.filter(({ row }) => row.status !== 'done')
  const box = (name: 'honours' | 'shortcomings' | 'priorities', label: string) => (
    <TextArea
      lang={lang}
      maxLength={MAX_ANSWER_LENGTH}
      label={label}
      placeholder={words.examples[name]}
      rows={Math.min(8, 2 + (answers[name] ?? '').split('\n').length - Number(name === 'honours'))}
      value={answers[name] ?? ''}
      onChange={(value) => onAnswer({ [name]: value })}
    />
  )
  const copy = (name: 'shortcomings' | 'priorities', line: string, onCopied?: () => void) => {
    const before = answers[name] ?? ''
    const after = `${before.trimEnd()}\n${line}`.trim()
    const isRefused = before.includes(line) || after.length > MAX_ANSWER_LENGTH
    const add = (): void => {
      if (isRefused) return
      onAnswer({ [name]: after })
      onCopied?.()
    }
    return (
      <Button small aria-disabled={isRefused} onClick={add}>
        {words.copyTo[name]}
      </Button>
    )
  }
  return (
    <>
      {box('honours', words.honours)}
      <div className="columns outline-closing">
        <div>
          {box('shortcomings', words.shortcomings)}
          {box('priorities', words.priorities[kind])}
        </div>
        {unfinished.length > 0 && (
          <div role="group" aria-label={words.unfinished}>
            <p className="soft">{words.unfinished}</p>
            <ul className="list rows">
              {unfinished.map((entry) => {
                const { row, sentences } = entry
                const isBare = sentences.length === 0 && row.goal === null
                const text = isBare
                  ? noted(row.title, status[row.status])
                  : entryText(context, row.goal ? { ...entry, sentences: [] } : entry)
                // Told among the shortcomings, it is not told in its theme as well. A goal keeps its line in the table.
                const leaveTheme = (): void => void (row.goal ?? onChoose({ key: row.key, omitted: true }))
                return (
                  <li key={row.key}>
                    <span lang={lang} className="outline-text small">
                      {text}
                    </span>
                    <span className="row">
                      {copy('shortcomings', asName(text), leaveTheme)}
                      {copy('priorities', asName(row.title))}
                    </span>
                  </li>
                )
              })}
            </ul>
          </div>
        )}
      </div>
    </>
  )
}
