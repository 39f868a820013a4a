import { equalityDeep } from 'lib0/function'
import { Plus } from 'lucide-react'
import { useMemo, useState } from 'react'
import type { SummaryKind } from '#shared/plan/summaryRef.ts'
import {
  MAX_ANSWER_LENGTH,
  MAX_THEMES,
  type OutlineChoices,
  type RowChoice,
  type SummaryAnswers,
} from '#shared/record/summaryAnswers.ts'
import { createContext } from '#shared/year/summary/context.ts'
import { isPrinted, outlineOf } from '#shared/year/summary/outline.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Checkbox, TextArea } from '../../ui/Field.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { OutlineClosing } from './OutlineClosing.tsx'
import { outlineWords } from './outlineMessages.ts'
import { OfferedSentences, OutlineTheme } from './OutlineTheme.tsx'
import './outline.css'

type Props = ViewProps & {
  kind: SummaryKind
  title: string
  action: string
  onAnswered: (answers: SummaryAnswers) => Promise<void>
  onClose: () => void
}

/** The outline screen. It stores only what was changed, so that the rest keeps following the reports. */
export function OutlineForm({ view, kind, title, action, onAnswered, onClose }: Props) {
  const words = useMessages(outlineWords)
  const { progress, journal } = view
  const [changed, setChanged] = useState<SummaryAnswers>({})
  const [isLeaving, setLeaving] = useState(false)
  const [added, setAdded] = useState<string>()
  const stored = journal.state.get().summaryAnswers[kind]
  const answers = { ...stored, ...changed }
  const isChanged = !equalityDeep(answers, stored)
  const choices = answers.outline
  const context = useMemo(() => createContext(progress, kind), [progress, kind])
  const { opening, themes } = outlineOf(context, choices)
  const entries = themes.flatMap((theme) => theme.entries)
  const { rows = [], ticked = [], themes: named = [] } = choices ?? {}

  const answer = (change: SummaryAnswers): void => setChanged((before) => ({ ...before, ...change }))
  const choose = (change: OutlineChoices): void => answer({ outline: { ...choices, ...change } })
  const chooseRow = (change: RowChoice): void => {
    const own = rows.find(({ key }) => key === change.key)
    choose({ rows: [...rows.filter((one) => one !== own), { ...own, ...change }] })
  }
  const tick = (key: string, isTicked: boolean): void =>
    choose({ ticked: isTicked ? [...ticked, key] : ticked.filter((one) => one !== key) })
  const order = themes.map(({ id }) => named.find((one) => one.id === id) ?? { id })
  const addTheme = (id: string): void => {
    setAdded(id)
    choose({ themes: order.toSpliced(order.at(-1)?.id === 'other' ? -1 : order.length, 0, { id }) })
  }
  const addable = [
    ...Object.entries(context.words.common).filter(
      ([id, name]) => !themes.some((theme) => theme.id === id || theme.name === name),
    ),
    [`own-${themes.length}`, words.ownTheme] as const,
  ]
  const field = { lang: context.lang, maxLength: MAX_ANSWER_LENGTH }
  const run = (): Promise<void> => {
    if (isChanged) journal.propose({ kind: 'summary-answered', summary: kind, answers })
    return onAnswered(answers)
  }
  return (
    <FormDialog
      help="summary"
      wide
      title={title}
      action={{ label: action, run }}
      onClose={() => (isChanged ? setLeaving(true) : onClose())}
    >
      <p className="soft">{entries.length > 0 ? words.hint : words.empty}</p>
      <OfferedSentences label={words.forOpening} offered={opening} lang={context.lang} onTick={tick} />
      {themes.map((theme, index) => (
        <OutlineTheme
          key={theme.id}
          context={context}
          theme={theme}
          themes={themes}
          typed={order[index]?.name}
          isNew={added === theme.id}
          onRename={(name) => choose({ themes: order.with(index, { id: theme.id, name }) })}
          onShift={(by) =>
            choose({
              themes: order.toSpliced(index, 1).toSpliced(index + by, 0, ...order.slice(index, index + 1)),
            })
          }
          onChoose={chooseRow}
          onTick={tick}
        />
      ))}
      {themes.length < MAX_THEMES && (
        <div role="group" aria-label={words.addTheme} className="row gap-1 spaced">
          <span className="soft">{words.addTheme}</span>
          {addable.map(([id, name]) => (
            <Button small key={id} onClick={() => addTheme(id)}>
              <Plus size={14} aria-hidden />
              {name}
            </Button>
          ))}
        </div>
      )}
      {stored.highlights?.map((_, index) => {
        const { highlights = [] } = answers
        return (
          stored.highlights?.[index] && (
            <TextArea
              {...field}
              key={index}
              label={words.highlight(index + 1)}
              value={highlights[index] ?? ''}
              onChange={(value) => answer({ highlights: highlights.with(index, value) })}
            />
          )
        )
      })}
      <OutlineClosing
        context={context}
        kind={kind}
        entries={entries}
        answers={answers}
        onAnswer={answer}
        onChoose={chooseRow}
      />
      {entries.some((entry) => entry.photo && isPrinted(entry)) && (
        <Checkbox
          label={words.photos}
          checked={answers.photos ?? false}
          onChange={(photos) => answer({ photos })}
        />
      )}
      {isLeaving && (
        <ConfirmDialog
          title={words.discardTitle}
          action={words.discard}
          onConfirm={onClose}
          onClose={() => setLeaving(false)}
        >
          {words.discardBody}
        </ConfirmDialog>
      )}
    </FormDialog>
  )
}
