import { type ReactNode, useState } from 'react'
import { backupOwner, type FoundBackup, type RestoreResult } from '#shared/wire/restore.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Form } from '../../../ui/Form.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { restoreWords } from './messages.ts'
import { backupTime, RestoreDialog } from './RestoreDialog.tsx'
import type { RestoreSource } from './restoreSource.ts'

type Props = {
  source: RestoreSource
  /** Whether the chair gets a login link. */
  signsIn?: boolean
  /** Shows nothing until a backup is found. */
  isHiddenIfEmpty?: boolean
  heading?: ReactNode
  onRestored: (result: RestoreResult) => void
}

function Rows({
  backups,
  onChoose,
}: {
  backups: FoundBackup[]
  onChoose: (one: FoundBackup) => void
}): ReactNode {
  const words = useMessages(restoreWords)
  return (
    <ul className="list rows">
      {backups.map((backup) => (
        <li key={backup.file}>
          <div className="grow">
            <strong>{backup.committees.join(words.comma)}</strong>
            <div>{words.contents(backupTime(backup), backup.plans, backup.members)}</div>
            <div className="hint">{backup.file}</div>
          </div>
          <Button variant="link" onClick={() => onChoose(backup)}>
            {words.choose}
          </Button>
        </li>
      ))}
    </ul>
  )
}

/** The backups that the server can find: each installation's newest, and the earlier and unverified ones in folds. */
export function BackupList({
  source,
  signsIn = false,
  isHiddenIfEmpty,
  heading,
  onRestored,
}: Props): ReactNode {
  const words = useMessages(restoreWords)
  const [typed, setTyped] = useState('')
  const [search, setSearch] = useState<{ folder?: string; count: number }>({ count: 0 })
  const [chosen, setChosen] = useState<FoundBackup | null>(null)
  const { data, error } = useServerData(`backups ${search.count}`, () => source.list(search.folder))
  const backups = data?.backups ?? []
  const unverified = data?.unverified ?? []
  const isEmpty = backups.length + unverified.length === 0
  if (isHiddenIfEmpty && search.count === 0 && isEmpty) return null
  const isNewest = (backup: FoundBackup): boolean =>
    backups.find((other) => backupOwner(other) === backupOwner(backup)) === backup
  const earlier = backups.filter((backup) => !isNewest(backup))
  return (
    <div className="stack gap-2">
      {heading}
      <ErrorNote error={error} />
      {error === undefined && isEmpty && (
        <p role="status">
          {data === undefined ? words.searching : search.folder === undefined ? words.none : words.noneThere}
        </p>
      )}
      {data?.unfinished && (
        <p className="warning-note">{words.unfinished(data.unfinished.join(words.comma))}</p>
      )}
      {backups.length > 0 && <Rows backups={backups.filter((one) => isNewest(one))} onChoose={setChosen} />}
      {earlier.length > 0 && (
        <details>
          <summary>{words.earlier(earlier.length)}</summary>
          <Rows backups={earlier} onChoose={setChosen} />
        </details>
      )}
      {unverified.length > 0 && (
        <details open={backups.length === 0}>
          <summary>{words.unverified(unverified.length)}</summary>
          <Rows backups={unverified} onChoose={setChosen} />
        </details>
      )}
      <p className="row">
        <Button variant="link" onClick={() => setSearch({ count: search.count + 1 })}>
          {words.again}
        </Button>
      </p>
      {data?.canName === false ? (
        <p className="hint">{words.elsewhereRemote}</p>
      ) : (
        <details>
          <summary>{words.elsewhere}</summary>
          <Form onSubmit={() => setSearch({ folder: typed, count: search.count + 1 })}>
            <Field label={words.path} required maxLength={1_000} value={typed} onChange={setTyped} />
            <Button type="submit">{words.look}</Button>
          </Form>
        </details>
      )}
      {chosen !== null && (
        <RestoreDialog
          source={source}
          backup={chosen}
          unverified={unverified.some(({ file }) => file === chosen.file)}
          signsIn={signsIn}
          onRestored={onRestored}
          onClose={() => setChosen(null)}
        />
      )}
    </div>
  )
}
