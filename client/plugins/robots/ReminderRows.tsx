import { X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { reminderApi } from '#shared/plugins/robots/routes.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { call } from '../../api/call.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { loadHandled, markHandled } from '../../features/consultation/handledReminders.ts'
import type { Slots } from '../types.ts'
import { reminderWords } from './messages.ts'
import { deviceTimeZone } from './timeZones.ts'
import './reminders.css'

const REFRESH = {
  revalidateOnFocus: true,
  refreshInterval: 60_000,
  shouldRetryOnError: true,
  isVisible: () => !document.hidden,
}

/** The robot's error and the messages for the group chat, as rows of 等我处理. A copied one stays until the next visit. */
function DueReminders(): ReactNode {
  const user = useMe().user.id
  const words = useMessages(reminderWords)
  const lang = useLanguage()
  const [hidden, setHidden] = useState(() => loadHandled(user))
  const { data } = useServerData(
    `reminders ${lang}`,
    () => call(reminderApi.list, { query: { lang, timeZone: deviceTimeZone() } }),
    REFRESH,
  )
  const dismiss = (key: string): void => {
    markHandled(user, key)
    setHidden(new Set([...hidden, key]))
  }
  return (
    <>
      {data?.failure && (
        <PageLink className="inbox-row reminder" to="/committee/settings">
          <span className="text-bad">{words.failed}</span>
          <span className="hint">{words.failures[data.failure.reason]}</span>
        </PageLink>
      )}
      {data?.reminders
        .filter(({ key }) => !hidden.has(key))
        .map(({ key, text, isSent }) => (
          <div key={key} className="inbox-row reminder">
            <p className="clamp prewrap">{text}</p>
            <div className="row">
              <span className="hint grow">{isSent ? words.posted : words.toPaste}</span>
              <CopyButton small label={words.copy} text={text} onCopied={() => markHandled(user, key)} />
              <Button
                small
                variant="icon"
                aria-label={words.dismiss}
                title={words.dismiss}
                onClick={() => dismiss(key)}
              >
                <X size={16} aria-hidden />
              </Button>
            </div>
          </div>
        ))}
    </>
  )
}

export default function ReminderRows({ isOnline }: Slots['inboxEnd']) {
  return mayInvite(useMe().role) && isOnline && <DueReminders />
}
