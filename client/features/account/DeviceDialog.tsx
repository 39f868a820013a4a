import { loginApi } from '#shared/wire/routes/logins.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { personWords } from './messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { Dialog } from '../../ui/Dialog.tsx'

/** Creates a one-time link for signing in on another device. */
export default function DeviceDialog({ onClose }: { onClose: () => void }) {
  const words = useMessages(personWords)
  const common = useMessages(commonWords)
  const {
    data: made,
    error,
    isLoading,
  } = useServerData('login', () => call(loginApi.createOwn), { revalidateOnReconnect: false })
  return (
    <Dialog help="devices" title={words.device} onClose={onClose}>
      <LocalOnlyNote>{words.deviceBlocked}</LocalOnlyNote>
      <ErrorNote error={error} />
      {isLoading && <p>{common.loading}</p>}
      {made && (
        <LinkCard
          link={made.link}
          title={words.deviceIntro}
          note={words.deviceNote}
          label={words.deviceLink}
          qr={words.deviceQr}
        />
      )}
    </Dialog>
  )
}
