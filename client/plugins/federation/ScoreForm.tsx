import type { ScoreColumn } from '#shared/record/progress/events.ts'
import { isCopied, SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { SharedProgress, SharedScore } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { accountDrafts } from '../../sync/record/accountDrafts.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Form } from '../../ui/Form.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { ReasonInput, ScoreInput } from '../year/scores/inputs.tsx'
import { ScoreTable } from '../year/scores/ScoreTable.tsx'
import { federationWords } from './messages/federation.ts'

type Props = {
  submission: string
  committee: string
  sheet: NonNullable<SharedProgress['scores']>
  onSaved: () => Promise<unknown>
}
type Review = { value: number | null; reason: string }
/** By row. */
type Typed = ReadonlyMap<string, Review>

/** What the unit copied in is a note, and never fills the reviewer's field. */
const savedReview = (row: SharedScore): Review =>
  isCopied(row) ? { value: null, reason: '' } : { value: row.review, reason: row.reasons.review }

/** What the unit said of a row, and how the row differs from the adopted text. */
function UnitNotes({ row }: { row: SharedScore }) {
  const words = useMessages(federationWords)
  const terms = useMessages(SCORE_WORDS)
  const { score, colon } = useMessages(PROGRESS_WORDS)
  const { original, text, points, review, reasons, evidence } = row
  const notes = [
    original === null && terms.added,
    original && original.text !== text && terms.was(original.text),
    original && original.points !== points && terms.wasWorth(original.points),
    isCopied(row) && `${terms.copied} ${review}${reasons.review && colon + reasons.review}`,
    evidence > 0 && words.evidence(evidence),
  ].filter(Boolean)
  return (
    <>
      {notes.length > 0 && <p className="soft">{notes.join(' · ')}</p>}
      <ReasonInput column={score.self} value={reasons.self} />
    </>
  )
}

/** Sends only the changed rows, so that two reviewers can share a sheet. */
export function ScoreForm({ submission, committee, sheet, onSaved }: Props) {
  const words = useMessages(federationWords)
  const terms = useMessages(SCORE_WORDS)
  const { score, colon } = useMessages(PROGRESS_WORDS)
  const rowsIn = (reviews: Typed): SharedScore[] => sheet.rows.filter(({ key }) => reviews.has(key))
  const kept = useDraft<Typed>(accountDrafts(useMe().user.id), {
    name: `scores ${submission}`,
    label: joinWords(committee, score.review),
    initial: new Map(),
    words: (reviews) =>
      rowsIn(reviews)
        .map(({ key, text }) => joinWords(text, reviews.get(key)?.value, reviews.get(key)?.reason))
        .join('\n'),
    basis: (reviews) => rowsIn(reviews).map((row) => [row.key, row.points, savedReview(row)]),
  })
  const typed = kept.value
  const task = useTask<true>()
  const rows = sheet.rows.map((stored) => {
    const { value, reason } = typed.get(stored.key) ?? savedReview(stored)
    return { ...stored, review: value, reason, stored }
  })
  type Row = (typeof rows)[number]
  const change = ({ key, review, reason }: Row, fields: Partial<Review>): void =>
    kept.update((now) => new Map(now).set(key, { value: review, reason, ...fields }))
  const save = async (): Promise<true> => {
    const scores = [...typed].map(([row, review]) => ({ row, ...review }))
    if (scores.length > 0) await call(federationApi.score, { params: { submission }, body: { scores } })
    await onSaved()
    // Keeps what was typed in the meantime.
    kept.update((now) => new Map([...now].filter(([row, review]) => typed.get(row) !== review)))
    return true
  }
  const cell = (row: Row, column: ScoreColumn) =>
    column === 'review' ? (
      <ScoreInput
        label={score.review + colon + row.text}
        value={row.review}
        max={row.points}
        isLive
        onSave={(value) => change(row, { value })}
      />
    ) : (
      row[column]
    )
  const below = (row: Row) => (
    <>
      <UnitNotes row={row.stored} />
      {(row.review ?? row.points) < row.points && (
        <ReasonInput
          column={score.review}
          value={row.reason}
          isAwaited={typed.has(row.key)}
          isLive
          onSave={(reason) => change(row, { reason })}
        />
      )}
    </>
  )
  return (
    <Form
      onSubmit={(form) => {
        const invalid = form.querySelector<HTMLElement>('[aria-invalid="true"]')
        if (invalid) invalid.focus()
        else task.run(save)
      }}
    >
      <ScoreTable rows={rows} cell={cell} below={below} />
      {sheet.removed.length > 0 && <h2>{terms.removed}</h2>}
      <ul className="list rows federation-rows">
        {sheet.removed.map(({ key, original, text, points }) => (
          <li key={key}>
            <p>{original?.text ?? text}</p>
            <span className="soft">
              {score.points} {points}
            </span>
          </li>
        ))}
      </ul>
      <div className="row end gap-4 federation-save">
        <ErrorNote error={task.error} />
        <span role="status">{typed.size > 0 ? words.unsaved : task.result && words.saved}</span>
        <Button type="submit" variant="primary" aria-busy={task.isRunning}>
          {words.saveScores}
        </Button>
      </div>
    </Form>
  )
}
