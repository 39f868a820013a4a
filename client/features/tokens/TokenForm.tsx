import { useEffect, useRef, useState } from 'react'
import { checkDeadline } from '#shared/record/consultation.ts'
import { mayComment, maySeeHistory } from '#shared/record/permissions.ts'
import { MAX_TOKEN_NAME_LENGTH } from '#shared/record/programs.ts'
import { tokenApi, type TokenMade, type TokenRole } from '#shared/wire/routes/tokens.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Field, RadioRow } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { useNow } from '../../ui/useNow.ts'
import { useTask } from '../../ui/useTask.ts'
import { tokenWords } from './messages.ts'

const LEAST_FIRST: readonly TokenRole[] = ['reader', 'delegate', 'member']

/** The roles whose suggestions the server would take now, least first. */
function useSuggestingRoles(session: PlanSession): TokenRole[] {
  const { stage } = useStage(session)
  const consultation = useRecord(session.journal, 'consultation').state
  const at = useNow()
  return LEAST_FIRST.filter(
    (role) => mayComment(role, stage) && checkDeadline({ stage, consultation }, { role, at }) === null,
  )
}

/** Asks for a name and a role, and says what that role discloses and allows before the token is made. */
export function TokenForm({ session, onMade }: { session: PlanSession; onMade: (made: TokenMade) => void }) {
  const words = useMessages(tokenWords)
  const suggesting = useSuggestingRoles(session)
  const [name, setName] = useState('')
  const [role, setRole] = useState<TokenRole>(suggesting[0] ?? 'reader')
  const task = useTask()
  const submit = (): void => {
    task.run(async () =>
      onMade(await call(tokenApi.create, { params: { plan: session.plan }, body: { name, role } })),
    )
  }
  return (
    <Form className="stack" onSubmit={submit} onChange={task.clearError}>
      <div className="stack gap-1">
        <Field
          label={words.name}
          required
          autoComplete="off"
          maxLength={MAX_TOKEN_NAME_LENGTH}
          value={name}
          onChange={setName}
        />
        <small className="soft">{words.nameHint}</small>
      </div>
      <RadioRow label={words.role} options={words.roles} value={role} onChange={setRole} />
      <div className="stack gap-2" aria-live="polite">
        <p>
          <strong>{words.readsLabel}</strong>
          {words.reads}
          {maySeeHistory(role) ? words.readsAll : words.readsOpen}
        </p>
        <p>
          <strong>{words.doesLabel}</strong>
          {words.does[role]}
        </p>
        {role !== 'reader' && !suggesting.includes(role) && (
          <p className="text-warn">{words.cannotSuggest}</p>
        )}
      </div>
      <p className="note tone-warn">{words.holders}</p>
      <ErrorNote error={task.error} />
      <div className="row">
        <Button type="submit" variant="primary" aria-busy={task.isRunning}>
          {words.make}
        </Button>
      </div>
    </Form>
  )
}

/** A value to copy, which a click selects. */
export function ShownValue({ label, value }: { label: string; value: string }) {
  return <Field label={label} readOnly value={value} onFocus={(event) => event.target.select()} />
}

/** A new token's secret. It takes the focus, because it is shown only once. */
export function TokenSecret({ made }: { made: TokenMade }) {
  const words = useMessages(tokenWords)
  const card = useRef<HTMLElement>(null)
  useEffect(() => card.current?.querySelector('button')?.focus(), [])
  return (
    <section ref={card} className="stack gap-2 box padded" aria-label={words.made(made.name)}>
      <p className="strong" role="status">
        {words.made(made.name)}
      </p>
      <p>{words.onlyOnce}</p>
      <ShownValue label={words.secret} value={made.token} />
      <div className="row">
        <CopyButton variant="primary" text={made.token} />
      </div>
    </section>
  )
}
