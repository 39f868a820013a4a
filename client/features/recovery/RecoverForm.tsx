import { createEncoder, toUint8Array, writeAny } from 'lib0/encoding'
import { type ReactNode, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { isCut } from '#shared/record/recovered.ts'
import type { Account, Me } from '#shared/wire/api.ts'
import { MAX_RECOVERY_BYTES } from '#shared/wire/recoveryFile.ts'
import { RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import { BINARY, routeUrl } from '#shared/wire/route.ts'
import {
  RecoveryAnswer,
  recoveryApi,
  type RecoveryReport,
  START_HEADER,
} from '#shared/wire/routes/recovery.ts'
import { parseJsonBytes, request } from '../../api/request.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { savedMe, strandedAccounts } from '../../sync/storage/deviceIndex.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote, ErrorText } from '../../ui/ErrorNote.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { FileButton } from '../../ui/FileButton.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { accountFile } from './accountFile.ts'
import { Losses } from './Losses.tsx'
import { recoveryWords } from './messages.ts'

/** Has the server check the files or, given the `chair`, recover from them. Throws ResponseError or NetworkError. */
async function sendFiles(token: string, chosen: readonly File[], chair?: UserId): Promise<RecoveryAnswer> {
  const files = []
  let size = 0
  for (const file of chosen) {
    size += file.size
    if (size > MAX_RECOVERY_BYTES) return { status: 'refused', file: file.name, problem: 'too-large' }
    files.push({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) })
  }
  const encoder = createEncoder()
  writeAny(encoder, { files, chair })
  const headers = { 'content-type': BINARY, [START_HEADER]: token }
  const init = { method: recoveryApi.recover.method, headers, body: toUint8Array(encoder) }
  return request(routeUrl(recoveryApi.recover), init, null, (bytes) =>
    RecoveryAnswer.parse(parseJsonBytes(bytes)),
  )
}

export type RecoverProps = {
  token: string
  /** The chair has asked to recover. */
  isRequested: boolean
  onEntered: (me: Me) => void | Promise<void>
}

/** On an empty server, every account of this device is from another one. */
async function ownAccounts(): Promise<Account[]> {
  const me = await savedMe()
  return [...(await strandedAccounts()), ...(me === null ? [] : signedInAccounts(me))]
}

function Confirm({
  report,
  onRecover,
}: {
  report: RecoveryReport
  onRecover: (chair: UserId) => void
}): ReactNode {
  const words = useMessages(recoveryWords)
  const shared = useMessages(RECOVERY_WORDS)
  const { committee, titles, members, chairs, unknownRoles, losses } = report
  const [chair, setChair] = useState(chairs.length === 1 ? chairs[0] : undefined)
  const [isAccepted, setAccepted] = useState(false)
  const mustAccept = losses.some(isCut)
  return (
    <>
      <details>
        <summary>{shared.contents(committee, titles.length, members)}</summary>
        <ul className="recovery-list" aria-label={words.documents}>
          {titles.map((title, index) => (
            <li key={index}>{title ?? shared.untitled}</li>
          ))}
        </ul>
      </details>
      <Losses losses={losses} />
      {unknownRoles > 0 && <p>{shared.unknownRoles(unknownRoles)}</p>}
      <SelectField
        label={words.chair}
        value={chair?.id ?? null}
        options={chairs.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={(value) => setChair(chairs.find(({ id }) => id === value))}
      />
      {mustAccept && <Checkbox label={words.accept} checked={isAccepted} onChange={setAccepted} />}
      <Button
        variant="primary"
        disabled={chair === undefined || (mustAccept && !isAccepted)}
        onClick={() => chair && onRecover(chair.id)}
      >
        {words.recover}
      </Button>
    </>
  )
}

/** The first-run page's offer to rebuild a committee from devices. It opens by itself if this one holds a committee. */
export default function RecoverForm({ token, isRequested, onEntered }: RecoverProps): ReactNode {
  const words = useMessages(recoveryWords)
  const shared = useMessages(RECOVERY_WORDS)
  const { data: accounts = [] } = useServerData('accounts', ownAccounts)
  const [isOpen, setOpen] = useState(false)
  const [files, setFiles] = useState<readonly File[]>([])
  const task = useTask<RecoveryAnswer | null>()
  const check = (load: () => readonly File[] | Promise<readonly File[]>): void =>
    task.run(async () => {
      const next = await load()
      setFiles(next)
      return next.length === 0 ? null : sendFiles(token, next)
    })
  const recover = (chair: UserId): void =>
    task.run(async () => {
      const answer = await sendFiles(token, files, chair)
      if (answer.status !== 'recovered') return answer
      await onEntered(answer.me)
      navigate('/committee', { replace: true })
      return null
    })
  if (!isOpen && accounts.length === 0) {
    return (
      isRequested && (
        <p>
          <Button variant="link" onClick={() => setOpen(true)}>
            {words.offer}
          </Button>
        </p>
      )
    )
  }
  const { result, isRunning } = task
  return (
    <section className="recover-form" data-active={files.length > 0}>
      <h2>{words.formTitle}</h2>
      <p className="soft">{words.formIntro}</p>
      <ul className="recovery-list">
        {files.map((file, index) => (
          <li key={index}>
            {file.name}{' '}
            <Button
              variant="link"
              disabled={isRunning}
              onClick={() => check(() => files.toSpliced(index, 1))}
            >
              {words.remove}
            </Button>
          </li>
        ))}
      </ul>
      {accounts.map((account) => (
        <Button
          key={account.user.id}
          disabled={isRunning}
          onClick={() =>
            check(async () => {
              const own = await accountFile(account)
              return [...files.filter(({ name, size }) => name !== own.name || size !== own.size), own]
            })
          }
        >
          {words.addOwn(words.owner(account.committee.name, account.user.name))}
        </Button>
      ))}
      <FileButton multiple disabled={isRunning} onFiles={(added) => check(() => [...files, ...added])}>
        {words.choose}
      </FileButton>
      {isRunning && <p role="status">{words.checking}</p>}
      <ErrorNote error={task.error} />
      {result?.status === 'refused' && <ErrorText>{shared.problems[result.problem](result.file)}</ErrorText>}
      {result?.status === 'checked' && <Confirm report={result.report} onRecover={recover} />}
    </section>
  )
}
