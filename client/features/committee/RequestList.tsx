import { useState } from 'react'
import {
  joinRequestApi,
  type JoinRequestRow,
  type RequestDecision,
  type NewcomerStanding,
} from '#shared/wire/routes/joinRequests.ts'
import { call } from '../../api/call.ts'
import { ignoreGone } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { optionsOf, Select } from '../../ui/Select.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { requestWords } from './messages/requests.ts'
import './requests.css'

/** From this many on, they can be declined together. */
const MANY = 5

export type RequestListProps = { requests: readonly JoinRequestRow[]; reload: () => Promise<unknown> }

const lettersOf = ({ name }: JoinRequestRow): string =>
  name
    .normalize('NFKC')
    .replace(/[\s\p{P}]/gu, '')
    .toLowerCase()

/** Claims of free names on the roster. A new name, a member's name and a name claimed twice each need a look. */
const plainClaims = (requests: readonly JoinRequestRow[]): JoinRequestRow[] =>
  [...Map.groupBy(requests, lettersOf).values()]
    .flatMap((namesakes) => (namesakes.length === 1 ? namesakes : []))
    .filter(({ claim, signsInAs }) => claim !== 'none' && signsInAs === null)

type RowProps = {
  request: JoinRequestRow
  standing: NewcomerStanding | undefined
  isBusy: boolean
  onChoose: (standing: NewcomerStanding) => void
  onDecide: (approve: boolean) => void
}

function RequestRow({ request, standing, isBusy, onChoose, onDecide }: RowProps) {
  const me = useMe()
  const words = useMessages(requestWords)
  const common = useMessages(commonWords)
  const { name, code, device, plan, invited, isLinkFull, claim, signsInAs, standings } = request
  const isOwn = signsInAs !== null && (me.role !== 'chair' || name === me.user.name)
  const warning = [
    claim === 'voter' && !isOwn && words.voter,
    claim === 'roster' && words.roster,
    signsInAs !== null && (isOwn ? words.own : words.member(common.role[signsInAs])),
    isLinkFull === true && signsInAs === null && words.linkFull,
    (claim !== 'none' || isLinkFull === true) && !isOwn && words.checkCode,
  ].filter((sentence) => sentence !== false)
  const origin = [
    invited ? words.invited : words.uninvited,
    device,
    plan && words.wants(plan.title ?? common.untitled),
  ]
  return (
    <li className="row" aria-label={name}>
      <div className="join-request">
        <p>
          <strong>{words.asks(name)}</strong> <span className="badge tone-neutral">{words.code(code)}</span>{' '}
          <span className="soft">{origin.filter(Boolean).join(' · ')}</span>
        </p>
        {warning.length > 0 && <p className="join-warning">{warning.join(' ')}</p>}
      </div>
      <div className="row nowrap gap-1 join-decision">
        {standing !== undefined && (
          <Select
            className="select compact"
            label={words.standingOf(name)}
            options={optionsOf(standings, (one) => words.standings[one])}
            value={standing}
            onChange={onChoose}
          />
        )}
        <Button
          disabled={isBusy}
          // The second click of a double click would approve the row that moves up.
          onClick={({ detail }) => detail < 2 && onDecide(true)}
        >
          {words.approve}
        </Button>
        <Button variant="quiet" disabled={isBusy} onClick={({ detail }) => detail < 2 && onDecide(false)}>
          {words.decline}
        </Button>
      </div>
    </li>
  )
}

export default function RequestList({ requests, reload }: RequestListProps) {
  const words = useMessages(requestWords)
  const task = useTask()
  const [chosen, setChosen] = useState<Record<string, NewcomerStanding>>({})
  /** Fixed when the dialog opens, so that a later request is not approved unseen. */
  const [confirming, setConfirming] = useState<readonly JoinRequestRow[] | null>(null)
  const claims = plainClaims(requests)
  const standingOf = ({ id, standings }: JoinRequestRow): NewcomerStanding | undefined =>
    standings.find((one) => one === chosen[id]) ?? standings[0]
  const decide = (rows: readonly JoinRequestRow[], approve: boolean): void =>
    task.run(async () => {
      try {
        for (const row of rows) {
          const { id, claim, signsInAs } = row
          const body: RequestDecision = approve
            ? { approve, claim, signsInAs, standing: standingOf(row) }
            : { approve }
          // It may have been withdrawn, or decided on another device.
          await call(joinRequestApi.decide, { params: { request: id }, body }).catch(ignoreGone)
        }
      } finally {
        await reload()
      }
    })
  return (
    <section className="join-requests" aria-label={words.title}>
      <p className="sr-only" role="status">
        {words.count(requests.length)}
      </p>
      <ErrorNote error={task.error} />
      {claims.length > 1 && (
        <Button small disabled={task.isRunning} onClick={() => setConfirming(claims)}>
          {words.approveClaims(claims.length)}
        </Button>
      )}
      {confirming && (
        <ConfirmDialog
          title={words.approveClaims(confirming.length)}
          action={words.approve}
          onConfirm={() => decide(confirming, true)}
          onClose={() => setConfirming(null)}
        >
          {words.checkCode}
          {confirming.map((row) => (
            <span key={row.id} className="row">
              {[row.name, words.standings[standingOf(row) ?? 'reader'], words.code(row.code)].join(' · ')}
            </span>
          ))}
        </ConfirmDialog>
      )}
      <ul className="list">
        {requests.map((request) => (
          <RequestRow
            key={request.id}
            request={request}
            isBusy={task.isRunning}
            standing={standingOf(request)}
            onChoose={(standing) => setChosen({ ...chosen, [request.id]: standing })}
            onDecide={(approve) => decide([request], approve)}
          />
        ))}
      </ul>
      {requests.length >= MANY && (
        <Button variant="quiet" small disabled={task.isRunning} onClick={() => decide(requests, false)}>
          {words.declineAll(requests.length)}
        </Button>
      )}
    </section>
  )
}
