import { type ReactNode, useMemo } from 'react'
import { adoptionOf, withAdoption } from '#shared/documents/export/adoption.ts'
import { exportPlan, type ExportSource } from '#shared/documents/export/exportPlan.ts'
import { documentHtml } from '#shared/documents/export/html.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf, parseFrozen } from '#shared/record/adoption/frozen.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { knownEvents } from '#shared/record/events.ts'
import { replay } from '#shared/record/reduce.ts'
import type { Account } from '#shared/wire/api.ts'
import { useMessages } from '../../i18n/messages.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import { newSealing } from '../../features/export/sealing.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { savedMe } from '../../sync/storage/deviceIndex.ts'
import { fileCache } from '../../sync/files/fileCache.ts'
import { readStoredDocs } from '../../sync/holdings/storedText.ts'
import { readStoredRecord } from '../../sync/record/unsent.ts'
import { readFacts } from '../../sync/storage/heldFacts.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { recoveryWords } from '../../features/recovery/messages.ts'
import '../../features/adoption/adoption.css'

type Source = Omit<ExportSource, 'now'> & { lacksCode: boolean; account: Account | undefined }

/** Only the text with the round's fingerprint gets its date and code. */
async function loadSource(user: UserId, id: PlanId): Promise<Source | null> {
  const { doc, synced } = await readStoredDocs(user, id)
  if (doc === null) return null
  const [{ events }, facts] = [await readStoredRecord(user, id), await readFacts(user, id)]
  const round = currentRound(replay(knownEvents(events)).rounds)
  const texts =
    round === null ? [] : [facts?.frozen ?? '', freeze(synced ?? doc, round.fingerprint).canonical]
  const text = texts.find((one) => fingerprintOf(one) === round?.fingerprint)
  const adoption = adoptionOf(round)
  const me = await savedMe()
  const account = me ? signedInAccounts(me).find((one) => one.user.id === user) : undefined
  const source = { id, doc, account, loadFile: fileCache(user).get.bind(fileCache(user)) }
  return text === undefined
    ? { ...source, lacksCode: adoption !== undefined }
    : { ...source, lacksCode: false, frozen: parseFrozen(text), adoption }
}

function HeldText({ source }: { source: Source }): ReactNode {
  const words = useMessages(recoveryWords)
  const task = useTask()
  const { frozen, doc, adoption } = source
  const document = useMemo(
    () => withAdoption((frozen ?? renderPlan(doc)).document, adoption),
    [frozen, doc, adoption],
  )
  // The export's writer escapes all text.
  const html = useMemo(() => ({ __html: documentHtml(document) }), [document])
  const exportWord = async (): Promise<void> => {
    const sealing = source.account && newSealing(source.account)
    const { name, bytes, mediaType } = await exportPlan({ ...source, sealing, now: new Date() }, 'docx', {
      locale: browserEnglish(),
    })
    saveAsFile(name, bytes, mediaType)
  }
  return (
    <>
      {source.lacksCode && <p className="warning-note">{words.noFrozen}</p>}
      <p>
        <Button disabled={task.isRunning} onClick={() => task.run(exportWord)}>
          {words.word}
        </Button>
      </p>
      <ErrorNote error={task.error} />
      <article className="frozen-text" tabIndex={0} lang={document.lang} dangerouslySetInnerHTML={html} />
    </>
  )
}

/** A plan as this device holds it, to read and to export. */
export function HeldPlanView({ user, plan }: { user: UserId; plan: PlanId }): ReactNode {
  const words = useMessages(recoveryWords)
  const { data, error } = useServerData('source', () => loadSource(user, plan), { compare: Object.is })
  if (data === undefined) return <ErrorNote error={error} />
  return data === null ? <p className="soft">{words.noText}</p> : <HeldText source={data} />
}
