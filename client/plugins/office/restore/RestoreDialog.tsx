import { type ReactNode, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type {
  BackupCheck,
  BackupChoice,
  FoundBackup,
  MissingFile,
  RestoreResult,
  Undone,
} from '#shared/wire/restore.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { localDateTime } from '../../../lib/dates.ts'
import { Button } from '../../../ui/Button.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { ErrorNote, ErrorText } from '../../../ui/ErrorNote.tsx'
import { Checkbox } from '../../../ui/Field.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { useTask } from '../../../ui/useTask.ts'
import { restoreWords } from './messages.ts'
import type { RestoreSource } from './restoreSource.ts'

export const backupTime = ({ at }: FoundBackup): string => localDateTime(at).replace('T', ' ')

async function checkFully(source: RestoreSource, choice: BackupChoice): Promise<BackupCheck> {
  const check = await source.check(choice)
  return check.state === 'checking' ? checkFully(source, choice) : check
}

function UndoneList({ undone }: { undone: Undone[] | null }): ReactNode {
  const words = useMessages(restoreWords)
  const common = useMessages(commonWords)
  if (undone === null) return <p className="note tone-warn">{words.unknownUndone}</p>
  if (undone.length === 0) return null
  const describe = ({ kind, committee, subject, at }: Undone): string => {
    // A plan's address helps only in a terminal.
    const name = subject.replace(/ ?\/plan\/[\w-]+$/, '') || common.untitled
    return words.undone[kind](
      kind === 'committee' ? committee : name,
      at === null ? '' : localDateTime(at).slice(0, 10),
    )
  }
  return (
    <div className="note tone-warn">
      <strong>{words.undoneTitle}</strong>
      <ul>
        {Array.from(undone.entries(), ([index, one]) => (
          <li key={index}>{describe(one)}</li>
        ))}
      </ul>
    </div>
  )
}

function MissingList({
  missing,
  isDamaged,
}: {
  missing: readonly MissingFile[]
  isDamaged: boolean
}): ReactNode {
  const words = useMessages(restoreWords)
  const common = useMessages(commonWords)
  return (
    <div className="note tone-warn">
      <strong>{words[isDamaged ? 'alsoMissing' : 'missing'](missing.length)}</strong> {words.missingHint}
      <ul>
        {missing.map(({ hash, plan, title, name }) => (
          <li key={`${plan} ${hash}`}>{common.noted(name ?? words.image, title ?? common.untitled)}</li>
        ))}
      </ul>
    </div>
  )
}

type Props = {
  source: RestoreSource
  backup: FoundBackup
  /** It is listed as having failed its check, so the user knows of its damage. */
  unverified: boolean
  signsIn: boolean
  onRestored: (result: RestoreResult) => void
  onClose: () => void
}

/** Has a backup verified, shows what it would undo, and restores it. */
export function RestoreDialog({
  source,
  backup,
  unverified,
  signsIn,
  onRestored,
  onClose,
}: Props): ReactNode {
  const words = useMessages(restoreWords)
  const common = useMessages(commonWords)
  const { file } = backup
  const { data: check, error } = useServerData(file, () => checkFully(source, { file, unverified }), {
    revalidateOnReconnect: false,
  })
  const task = useTask<RestoreResult>()
  const [picked, setPicked] = useState<UserId>()
  const chairs = signsIn && check?.state === 'ready' ? check.chairs : []
  const chair = chairs.length === 1 ? chairs[0]?.id : picked
  const missing = check?.state === 'ready' ? check.missing : undefined
  const partial = missing !== undefined
  const isDamaged = check?.state === 'ready' && check.isDamaged === true
  const failure = check?.state === 'refused' ? check.failure : task.result?.failure
  const isReady =
    check?.state === 'ready' && task.result === undefined && (chairs.length === 0 || chair !== undefined)
  const restore = async (): Promise<RestoreResult> => {
    const result = await source.restore({ file, chair, partial, unverified })
    if (result.failure === null) onRestored(result)
    return result
  }
  return (
    <Dialog
      help="backups"
      title={words.confirmTitle}
      description={`${backup.committees.join(words.comma)} · ${words.contents(backupTime(backup), backup.plans, backup.members)}`}
      dismissible={false}
      isBusy={task.isRunning}
      action={
        <Button variant="primary" disabled={!isReady || task.isRunning} onClick={() => task.run(restore)}>
          {isDamaged ? words.confirmDamaged : partial ? words.confirmPartial : words.confirm}
        </Button>
      }
      onClose={onClose}
    >
      {check?.state === 'ready' && (
        <>
          {isDamaged && <p className="note tone-warn">{words.damaged}</p>}
          {partial && <MissingList missing={missing} isDamaged={isDamaged} />}
          {!isDamaged && !partial && <p>{words.intact}</p>}
          <p>{signsIn ? words.consequencesEmpty : words.consequences}</p>
          <UndoneList undone={check.undone} />
        </>
      )}
      {chairs.length > 1 && (
        <div role="radiogroup" aria-label={words.whoAreYou} className="stack gap-1">
          <strong>{words.whoAreYou}</strong>
          {chairs.map(({ id, name, committee }) => (
            <Checkbox
              key={id}
              type="radio"
              name="chair"
              label={common.noted(name, committee)}
              checked={id === chair}
              onChange={() => setPicked(id)}
            />
          ))}
        </div>
      )}
      <p role="status">
        {task.isRunning && words.restoring}
        {check === undefined && error === undefined && words.checking}
      </p>
      {failure && <ErrorText>{words.failure[failure]}</ErrorText>}
      <ErrorNote error={error ?? task.error} />
    </Dialog>
  )
}
