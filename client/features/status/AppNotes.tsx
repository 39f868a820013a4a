import { type ReactNode, useEffect, useState, useSyncExternalStore } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { commonWords } from '../../i18n/common.ts'
import { deviceWords } from './messages/device.ts'
import { useMessages } from '../../i18n/messages.ts'
import { personWords } from '../account/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { hasNewRelease } from '../../sw/primePages.ts'
import { activateNewVersion, newVersion } from '../../sw/register.ts'
import { type OthersWork, othersWork, textOnDevice } from '../../sync/plans/unsyncedWork.ts'
import { watchErasures } from '../../sync/record/watchErasures.ts'
import { HttpsNote } from '../https/HttpsNote.tsx'
import { BrowserHints } from './BrowserHints.tsx'
import { OfflineStartNote } from './OfflineStartNote.tsx'
import { prepareOffline } from './prepareOffline.ts'
import { RescueButton } from './RescueButton.tsx'
import { ServerNotes } from './ServerNotes.tsx'
import { StrandedNote } from './StrandedNote.tsx'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import { Button } from '../../ui/Button.tsx'
import './appNotes.css'

/** Notes about the server and this device: a new version, starting offline, other users' unsynced work. `me` is null when signed out. */
export default function AppNotes({ me }: { me: Me | null }) {
  const user = me?.user.id ?? null
  const committee = me?.committee.id
  const person = useMessages(personWords)
  const words = useMessages(syncWords)
  const common = useMessages(commonWords)
  const device = useMessages(deviceWords)
  const worker = useSyncExternalStore(newVersion.subscribe, newVersion.get)
  const isOutdated = useSyncExternalStore(hasNewRelease.subscribe, hasNewRelease.get)
  const waiting = worker ?? isOutdated
  const [others, setOthers] = useState<readonly OthersWork[]>([])
  const [later, setLater] = useState<ServiceWorker | boolean>(false)
  useEffect(() => {
    let shown = true
    othersWork(user, committee).then(
      (work) => shown && setOthers(work),
      (cause: unknown) => console.warn('unsynced work of others:', cause),
    )
    return () => {
      shown = false
    }
  }, [user, committee])
  useEffect(() => (user === null ? undefined : watchErasures(user)), [user])
  useEffect(() => (me === null ? undefined : prepareOffline(me)), [me])
  const describe = (work: OthersWork): ReactNode => {
    const title = work.title ?? common.untitled
    const own = me?.others?.find((account) => account.user.id === work.user)
    if (own === undefined) return words.othersWork(work.name, title, work.places)
    // A page load, which switches the committee.
    return <a href={`/plan/${work.plan}`}>{person.unsyncedIn(own.committee.name, title)}</a>
  }
  const fileName = ({ title, name }: OthersWork): string =>
    `${common.noted(title ?? common.untitled, name)}.txt`
  const exportWork = async (work: OthersWork): Promise<void> =>
    saveAsFile(fileName(work), await textOnDevice(work.user, work.plan))
  return (
    <>
      <ServerNotes me={me} />
      <BrowserHints />
      {waiting !== false && waiting !== later && (
        <p className="note tone-info row app-note" role="status">
          {words.newVersion}
          <Button onClick={worker === null ? () => location.reload() : activateNewVersion}>
            {words.update}
          </Button>
          <Button onClick={() => setLater(waiting)}>{common.close}</Button>
        </p>
      )}
      {!isSecureContext && <HttpsNote me={me} />}
      {me !== null && <OfflineStartNote />}
      {me !== null && <StrandedNote />}
      {others.map((work) => (
        <p key={`${work.user} ${work.plan}`} className="note tone-info row app-note">
          {describe(work)}
          <Button onClick={() => void exportWork(work)}>{words.exportWork}</Button>
          <RescueButton
            label={device.viewText}
            fileName={fileName(work)}
            getText={() => textOnDevice(work.user, work.plan)}
          />
          <Button onClick={() => setOthers((all) => all.filter((one) => one !== work))}>
            {common.close}
          </Button>
        </p>
      ))}
    </>
  )
}
