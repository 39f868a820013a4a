import { type ReactNode, useEffect, useState, useSyncExternalStore } from 'react'
import { createPortal } from 'react-dom'
import type { Me } from '#shared/wire/api.ts'
import { commonWords } from '../../i18n/common.ts'
import { limitWords } from '../../i18n/limits.ts'
import { messagesNow, useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { DOWNLOAD_EVENT, isInAppBrowser, SAVE_EVENT, saveAsFile } from '../../lib/saveAsFile.ts'
import { useListener } from '../../lib/useListener.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { hasNewRelease } from '../../sw/primePages.ts'
import { activateNewVersion, newVersion, registrationFailed } from '../../sw/register.ts'
import { type OthersWork, othersWork, textOnDevice } from '../../sync/plans/unsyncedWork.ts'
import { watchErasures } from '../../sync/record/watchErasures.ts'
import { plansAtRisk } from '../../sync/session/lingering.ts'
import { strandedAccounts } from '../../sync/storage/deviceIndex.ts'
import { Button } from '../../ui/Button.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { personWords } from '../account/messages.ts'
import { AwaitedWorkNote } from '../move/AwaitedWorkNote.tsx'
import { MoveNote } from '../move/MoveNote.tsx'
import { AddressNote } from './AddressNote.tsx'
import { deviceWords } from './messages/device.ts'
import { storageWords } from './messages/storage.ts'
import { prepareOffline } from './prepareOffline.ts'
import { RescueButton } from './RescueButton.tsx'
import { ServerNotes } from './ServerNotes.tsx'
import './appNotes.css'

/** Long enough to find the browser's list of downloads. */
const SHOWN_MS = 15_000

/** What to say if `maxLength` is about to cut this input short. */
function cutOff({ target: field, data, isComposing }: InputEvent): string | null {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return null
  const { value, selectionStart, selectionEnd, maxLength, labels } = field
  const kept = value.length - ((selectionEnd ?? 0) - (selectionStart ?? 0))
  if (isComposing || data === null || maxLength < 0 || kept + data.length <= maxLength) return null
  const words = messagesNow(limitWords)
  const label = field.getAttribute('aria-label') ?? labels?.[0]?.firstChild?.textContent
  return words.cutOff(label || words.fields.text, maxLength)
}

/** Says what a browser does in silence: it holds back downloads on plain http or in a chat app, and cuts long input. */
function BrowserHints() {
  const [text, show] = useToast(SHOWN_MS)
  const onDownload = (): void => {
    if (!isSecureContext && !isInAppBrowser()) show(messagesNow(deviceWords).keepDownload)
  }
  const onSave = (): void => (isInAppBrowser() ? show(messagesNow(deviceWords).downloadInApp) : onDownload())
  const onClick = ({ target }: MouseEvent): void => {
    if (target instanceof Element && target.closest('a[download], a[href^="/api/"]')) onDownload()
  }
  const onInput = (event: InputEvent): void => {
    const hint = cutOff(event)
    if (hint !== null) show(hint)
  }
  useListener([SAVE_EVENT], onSave)
  useListener([DOWNLOAD_EVENT], onDownload)
  useListener(['click'], onClick, { capture: true })
  useListener(['beforeinput'], onInput, { capture: true })
  return createPortal(<Toast className="toast-top" text={text} />, document.body)
}

const KEY = 'gongni.1.strandedNoted'

/** Points to the plans from a server that another has replaced. Once closed, the account menu still does. */
function StrandedNote(): ReactNode {
  const words = useMessages(personWords)
  const common = useMessages(commonWords)
  const account = useServerData('stranded', strandedAccounts).data?.at(-1)
  const [noted, setNoted] = useState(() => localStorage.getItem(KEY))
  if (account === undefined || noted === account.user.id) return null
  const close = (): void => {
    setNoted(account.user.id)
    localStorage.setItem(KEY, account.user.id)
  }
  return (
    <p className="note tone-info row app-note" role="status">
      {words.stranded(account.committee.name)}
      <PageLink to="/device">{words.held}</PageLink>
      <Button onClick={close}>{common.close}</Button>
    </p>
  )
}

/** Points back to the plans that were left with work that is only in this page's memory. */
function AtRiskNotes(): ReactNode {
  const words = useMessages(storageWords)
  return useSyncExternalStore(plansAtRisk.subscribe, plansAtRisk.get).map((plan) => (
    <p key={plan} className="note tone-warn row app-note" role="alert">
      {words.leftAtRisk}
      <PageLink to={`/plan/${plan}`}>{words.backToPlan}</PageLink>
    </p>
  ))
}

/** Says when the app cannot start offline. */
function OfflineStartNote(): ReactNode {
  const words = useMessages(deviceWords)
  const common = useMessages(commonWords)
  const hasFailed = useSyncExternalStore(registrationFailed.subscribe, registrationFailed.get)
  const [isClosed, setClosed] = useState(false)
  if (isClosed || !hasFailed) return null
  return (
    <p className="note tone-info row app-note app-note-hint">
      {words.notInstalled}
      <Button onClick={() => setClosed(true)}>{common.close}</Button>
    </p>
  )
}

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
        <p className="note tone-info row app-note app-note-update" role="status">
          {words.newVersion}
          <Button onClick={worker === null ? () => location.reload() : activateNewVersion}>
            {words.update}
          </Button>
          <Button onClick={() => setLater(waiting)}>{common.close}</Button>
        </p>
      )}
      {!isSecureContext && me?.movingTo === undefined && <Slot name="insecureNotes" me={me} />}
      <AtRiskNotes />
      {me !== null && <OfflineStartNote />}
      {me !== null && <StrandedNote />}
      {me !== null && (me.movingTo === undefined ? <AddressNote me={me} /> : <MoveNote />)}
      {me !== null && <AwaitedWorkNote me={me} />}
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
