import { useState } from 'react'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import { Select } from '../../../ui/Select.tsx'
import type { ShownRow } from '../rows.ts'
import { type CellAssignment, exportedTitle, shownCellWords } from './cellValues.ts'
import type { Destination, MatchedRow } from './matchSheet.ts'
import { commandWords } from './messages.ts'
import { PastedColumns } from './PastedColumns.tsx'
import { previewWords } from './previewMessages.ts'
import { Refused } from './runCommand.ts'
import { columnName } from './setCells.ts'
import { effectOf, groupOfNew, type PasteEffect, type TitledPaste } from './titledPaste.ts'
import './pastePreview.css'

type PastePreviewProps = {
  paste: TitledPaste
  refusal: string | null
  onChange: (paste: TitledPaste) => void
  onConfirm: () => void
  onClose: () => void
}

/** More of the rows that stay are folded away. */
const MAX_UNFOLDED = 8

const joined = (parts: readonly string[]): string => [...new Set(parts)].filter(Boolean).join(' · ')

/** Rows may share a title, so their time and owners follow it. */
const nameOf = (row: ShownRow): string =>
  joined([row.cells.title, shownCellWords(row, 'time'), shownCellWords(row, 'owners')])

function Changes({ cells }: { cells: readonly CellAssignment[] }) {
  const { blank } = useMessages(previewWords)
  return cells.map(({ row, column, value }) => (
    <div key={column} className="paste-change">
      <span className="soft">{columnName(column)}</span>{' '}
      {shownCellWords(row, column) && <del>{shownCellWords(row, column)}</del>} → <ins>{value || blank}</ins>
    </div>
  ))
}

type QuestionProps = {
  paste: TitledPaste
  row: MatchedRow
  /** The rows that no title has surely named. */
  free: readonly ShownRow[]
  changes: readonly CellAssignment[]
  onAnswer: (to: Destination) => void
}

function Question({ paste, row, free, changes, onAnswer }: QuestionProps) {
  const words = useMessages(previewWords)
  const { number, title, values, to, guess, doubt } = row
  const { kind } = groupOfNew(paste, row)
  // A long table is listed only for the question that she turns to.
  const [isUsed, setUsed] = useState(false)
  const likely = [guess, to].filter((one) => typeof one === 'object').filter((one) => free.includes(one))
  const hasTitle = (one: ShownRow): boolean =>
    one.cells.title === title || (paste.isExport && exportedTitle(one, paste.typed) === title)
  const namesakes = free.filter(hasTitle)
  const offered = new Set([...likely, ...(isUsed ? [...namesakes, ...free] : [])])
  const options = [
    { value: 'new', label: kind === 'goals' || kind === 'costs' ? words.add[kind] : words.add.row },
    { value: 'skip', label: words.skip },
    ...[...offered].map((one) => ({
      value: one.id,
      label: words[hasTitle(one) ? 'same' : 'rename'](nameOf(one)),
    })),
  ]
  return (
    <li className="paste-question">
      <div>
        <strong lang={paste.typed.plan.lang}>{title || words.untitled}</strong>
        <div className="hint">
          {joined(values.flatMap((one) => (one.column === 'title' ? [] : one.value)))}
        </div>
        {doubt !== null && doubt !== 'title' && <div className="hint">{words.doubts[doubt]}</div>}
        <Changes cells={changes} />
      </div>
      <Select
        label={words.whereTo(title || String(number))}
        options={options}
        onFocus={() => setUsed(true)}
        onPointerDown={() => setUsed(true)}
        value={typeof to === 'string' ? to : to.id}
        onChange={(value) =>
          onAnswer(free.find(({ id }) => id === value) ?? (value === 'new' ? 'new' : 'skip'))
        }
      />
    </li>
  )
}

/** Her answers may give one cell two values, which is refused. */
function outcomeOf(paste: TitledPaste): PasteEffect & { problem: string | null } {
  try {
    return { ...effectOf(paste), problem: null }
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    return { changed: [], kept: 0, added: [], leftOut: [], problem: error.message }
  }
}

/** Shows what a paste would rename, add, change and leave out, and lets her say which row is which. */
export function PastePreview({ paste, refusal, onChange, onConfirm, onClose }: PastePreviewProps) {
  const words = useMessages(previewWords)
  const { refused, unchanged } = useMessages(commandWords)
  const lang = usePlanLang()
  const { changed, kept, added, leftOut, problem } = outcomeOf(paste)
  const { rows, table, others } = paste
  const ignored = others.flatMap(({ heading, column }) => (column ? [] : heading))
  const questions = rows.filter(({ doubt }) => doubt !== null)
  const sure = new Set(rows.flatMap(({ to, doubt }) => (doubt === null ? to : [])))
  const free = table.filter((row) => !sure.has(row))
  const byRow = Map.groupBy(changed, ({ row }) => row)
  const updates = [...byRow].filter(([row]) => sure.has(row))
  const isIdle = changed.length + kept + added.length === 0 && problem === null
  const error = problem ?? refusal

  /** A row takes one pasted row, so the one that had it becomes new. */
  const answer = (asked: MatchedRow, to: Destination): void => {
    const answered = (row: MatchedRow): MatchedRow =>
      row === asked ? { ...row, to } : typeof to === 'object' && row.to === to ? { ...row, to: 'new' } : row
    onChange({ ...paste, rows: rows.map(answered) })
  }
  return (
    <Dialog
      size="large"
      className="paste-preview"
      title={words.title}
      description={isIdle ? unchanged : words.summary(changed.length, added.length)}
      dismissible={false}
      action={
        !isIdle && (
          <Button variant="primary" disabled={problem !== null} onClick={onConfirm}>
            {words.paste}
          </Button>
        )
      }
      finalFocus={false}
      onClose={onClose}
    >
      {error !== null && (
        <p className="note tone-warn" role="alert">
          {refused(error)}
        </p>
      )}
      <PastedColumns {...{ paste, onChange }} />
      {questions.length > 0 && (
        <section>
          <h3>{words.questions(questions.length)}</h3>
          <ul className="list rows">
            {questions.map((row) => (
              <Question
                key={row.number}
                {...{ paste, row, free }}
                changes={(typeof row.to === 'object' && byRow.get(row.to)) || []}
                onAnswer={(to) => answer(row, to)}
              />
            ))}
          </ul>
        </section>
      )}
      {updates.length > 0 && (
        <section>
          <h3>{words.updates(updates.length)}</h3>
          <ul className="list rows">
            {updates.map(([row, cells]) => (
              <li key={row.id} className="paste-update">
                <div>
                  <strong lang={lang}>{row.cells.title}</strong>{' '}
                  <span className="soft">{shownCellWords(row, 'time')}</span>
                </div>
                <div>
                  <Changes cells={cells} />
                </div>
              </li>
            ))}
          </ul>
        </section>
      )}
      {kept > 0 && <p className="hint">{words.kept(kept)}</p>}
      {ignored.length > 0 && <p className="hint">{words.ignored(ignored)}</p>}
      {leftOut.length > 0 && (
        <details open={leftOut.length <= MAX_UNFOLDED}>
          <summary>{words.leftOut(leftOut.length)}</summary>
          <ul className="soft paste-left-out" lang={lang}>
            {leftOut.map((row) => (
              <li key={row.id}>{nameOf(row)}</li>
            ))}
          </ul>
        </details>
      )}
    </Dialog>
  )
}
