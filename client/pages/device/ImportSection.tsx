import { type ReactNode, useState } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import { commonWords } from '../../i18n/common.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readAwaited, setAwaited } from '../../features/move/awaitedWork.ts'
import { workMark } from '../../features/move/workMark.ts'
import { clearNavigationState, passedFile } from '../../lib/router.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { readSavedFile, type SavedFile } from '../../sync/holdings/readSavedFile.ts'
import type { SavedPlan } from '../../sync/holdings/savedPlan.ts'
import { unsentWords } from '../../sync/holdings/unsentWords.ts'
import { hasWork, NO_WORK, type UnsentCounts } from '../../sync/holdings/work.ts'
import { countDecisions, importWork } from '../../sync/plans/importWork.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { describeWork } from '../../ui/describeWork.ts'
import { ErrorNote, ErrorText } from '../../ui/ErrorNote.tsx'
import { FileButton } from '../../ui/FileButton.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { unsentWorkWords } from './messages.ts'
import { UnsentLines } from './UnsentWork.tsx'

type Chosen = { file: File; at: number }

const workIn = ({ unsynced, unsent, setAside, suggesting, drafts, lost }: SavedPlan): UnsentCounts => ({
  ...NO_WORK,
  edits: Number(unsynced !== undefined),
  events: unsent.length,
  setAside: setAside?.length ?? 0,
  suggesting: suggesting?.length ?? 0,
  drafts: drafts?.length ?? 0,
  lost: lost?.length ?? 0,
})

/** What a file would send in the user's name. */
function Contents({ file }: { file: SavedFile }): ReactNode {
  const words = useMessages(unsentWorkWords)
  const { untitled } = useMessages(commonWords)
  const plans = file.plans.filter((plan) => hasWork(workIn(plan)))
  const decisions = countDecisions(file)
  return (
    <div className="stack gap-2">
      <p>{words.savedAt(formatTime(file.savedAt))}</p>
      {plans.length === 0 && <p>{words.noWork}</p>}
      {plans.map((plan) => (
        <div key={plan.id}>
          <strong>{plan.title ?? untitled}</strong>
          <div className="soft">{describeWork({ ...workIn(plan), edits: 0 })}</div>
          <UnsentLines lines={unsentWords(file.account.user.id, plan)} />
        </div>
      ))}
      {decisions > 0 && <p className="warning-note">{words.decisions(decisions)}</p>}
    </div>
  )
}

/** `hasArrived`: she comes from the committee's old address, where she was offered the file. */
type ImportSectionProps = { me: Me; hasArrived: boolean; onImported: () => void }

/** Carries work from another address or browser: the user's own recovery file is shown, and imported on their word. */
export function ImportSection({ me, hasArrived, onImported }: ImportSectionProps): ReactNode {
  const words = useMessages(unsentWorkWords)
  const { untitled } = useMessages(commonWords)
  const { problems } = RECOVERY_WORDS[useLanguage()]
  const [chosen, setChosen] = useState<Chosen | null>(() => {
    const file = passedFile()
    return file && { file, at: 0 }
  })
  const [imported, setImported] = useState<SavedPlan[] | null>(null)
  const { data: read, error } = useServerData(
    chosen && `file ${chosen.at}`,
    async () => chosen && readSavedFile(chosen.file),
    { compare: Object.is, revalidateOnReconnect: false },
  )
  const choose = (file?: File): void => {
    clearNavigationState()
    setChosen(file ? { file, at: Date.now() } : null)
  }
  const file = typeof read === 'object' ? read : null
  const isOwn = file?.account.user.id === me.user.id
  const take = async (own: SavedFile): Promise<void> => {
    const user = me.user.id
    setImported(await importWork(me, own).finally(onImported))
    if (readAwaited(user)?.mark === workMark(user, own.plans)) setAwaited(user, null)
  }
  const whose = ({ account: { user, committee } }: SavedFile): string =>
    signedInAccounts(me).some((account) => account.user.id === user.id)
      ? words.otherCommittee(committee.name)
      : words.notYours(committee.name, user.name) + (user.name === me.user.name ? words.sameName : '')
  return (
    <section className="stack gap-2 import-work">
      <h2>{hasArrived ? words.arrivedTitle : words.movedTitle}</h2>
      <p>{hasArrived ? words.arrivedIntro : words.movedIntro}</p>
      <div>
        <FileButton
          variant={hasArrived && imported === null ? 'primary' : 'secondary'}
          onFiles={([file]) => {
            setImported(null)
            choose(file)
          }}
        >
          {words.importFile}
        </FileButton>
      </div>
      {chosen && read === undefined && error === undefined && <p className="soft">{words.reading}</p>}
      <ErrorNote error={error} />
      {chosen && read && !isOwn && (
        <ErrorText>{typeof read === 'string' ? problems[read](chosen.file.name) : whose(read)}</ErrorText>
      )}
      {file && isOwn && (
        <ConfirmDialog
          title={words.importTitle}
          action={words.import}
          onConfirm={() => take(file)}
          onClose={() => choose()}
        >
          <Contents file={file} />
        </ConfirmDialog>
      )}
      {imported && (
        <div className="note tone-good stack gap-1" role="status">
          {imported.length === 0 ? words.nothingNew : words.imported}
          {imported.map(({ id, title }) => (
            <PageLink key={id} to={`/plan/${id}`}>
              {title ?? untitled}
            </PageLink>
          ))}
        </div>
      )}
    </section>
  )
}
