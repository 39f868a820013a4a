import { useState } from 'react'
import { sum } from '../../../shared/progress/sum.ts'
import { PROGRESS_WORDS } from '../../../shared/progress/words.ts'
import type { SharedProgress } from '../../../shared/wire/federation.ts'
import { federationApi } from '../../../shared/wire/routes/federation.ts'
import { call } from '../../api/call.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useTask } from '../../ui/useTask.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'

type ScoreFormProps = {
  submission: string
  sheet: NonNullable<SharedProgress['scores']>
  onSaved: () => Promise<unknown>
}

/** Sends only the changed rows, so that two reviewers can share a sheet. */
export function ScoreForm({ submission, sheet: { rows }, onSaved }: ScoreFormProps) {
  const words = useMessages(federationWords)
  const { score } = useMessages(PROGRESS_WORDS)
  const [typed, setTyped] = useState(new Map<string, string>())
  const task = useTask<true>()
  const save = async (): Promise<true> => {
    const scores = [...typed].map(([row, text]) => ({ row, value: text === '' ? null : Number(text) }))
    await call(federationApi.score, { params: { submission }, body: { scores } })
    await onSaved()
    setTyped(new Map())
    return true
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        task.run(save)
      }}
    >
      <ul className="list rows federation-rows">
        {rows.map(({ key, text, points, self, review }) => (
          <li key={key}>
            <p>{text}</p>
            <span className="soft">
              {score.points} {points} · {score.self} {self ?? '–'}
            </span>
            <Field
              label={score.review}
              type="number"
              inputMode="decimal"
              min={0}
              max={points}
              step="any"
              aria-label={`${score.review} ${text}`}
              readOnly={task.isRunning}
              value={typed.get(key) ?? review ?? ''}
              onChange={(value) => setTyped(new Map(typed).set(key, value))}
            />
          </li>
        ))}
      </ul>
      <div className="row end gap-4 federation-save">
        <ErrorNote error={task.error} />
        <span role="status">{typed.size > 0 ? words.unsaved : task.result && words.saved}</span>
        <strong>
          {sum(rows.map(({ key, review }) => Number(typed.get(key) ?? review)))} /{' '}
          {sum(rows.map(({ points }) => points))}
        </strong>
        <Button type="submit" variant="primary" disabled={typed.size === 0}>
          {words.saveScores}
        </Button>
      </div>
    </form>
  )
}
