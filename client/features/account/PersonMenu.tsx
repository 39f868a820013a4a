import { Menu } from '@base-ui/react/menu'
import { Check, CircleUserRound } from 'lucide-react'
import { useState } from 'react'
import { accountsOf } from '../../sync/account/accounts.ts'
import { commonWords } from '../../i18n/common.ts'
import { LANGUAGES, setLanguage, useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { personWords } from './messages.ts'
import { LANGUAGE_NAMES } from '../../ui/LanguageSelect.tsx'
import { navigate } from '../../lib/router.ts'
import { useOnSignedOut } from './signedOutContext.ts'
import { SignOut } from './SignOut.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import './personMenu.css'

const DeviceDialog = lazyDialog(async () => ({ default: (await import('./DeviceDialog.tsx')).DeviceDialog }))

/** Plain links: a page load leaves nothing of the previous committee in memory. */
function CommitteeSwitcher() {
  const me = useMe()
  const words = useMessages(personWords)
  return (
    <Menu.Group>
      <Menu.GroupLabel className="person-label soft">{words.switchCommittee}</Menu.GroupLabel>
      {accountsOf(me).map(({ committee: { id, name } }) => (
        <Menu.LinkItem key={id} href={`/?committee=${id}`} aria-current={id === me.committee.id}>
          {name}
          {id === me.committee.id && <Check size={18} aria-hidden />}
        </Menu.LinkItem>
      ))}
      <Menu.Separator className="person-line" />
    </Menu.Group>
  )
}

/** The account menu: switcher, committee page, another device, user guide, language, sign out. */
export function PersonMenu() {
  const me = useMe()
  const words = useMessages(personWords)
  const common = useMessages(commonWords)
  const language = useLanguage()
  const onSignedOut = useOnSignedOut()
  const [dialog, setDialog] = useState<'device' | 'sign-out' | null>(null)
  const close = (): void => setDialog(null)
  return (
    <>
      <Menu.Root>
        <Menu.Trigger className="plain person">
          <CircleUserRound size={20} aria-hidden />
          <span className="person-name">{me.user.name}</span>
          <span className="person-role"> · {common.role[me.role]}</span>
        </Menu.Trigger>
        <Menu.Portal>
          <Menu.Positioner className="person-layer" sideOffset={6} align="end">
            <Menu.Popup className="person-menu">
              {me.others !== undefined && <CommitteeSwitcher />}
              <Menu.Item onClick={() => navigate('/committee')}>{words.committee}</Menu.Item>
              <Menu.Item onClick={() => setDialog('device')}>{words.device}</Menu.Item>
              <Menu.LinkItem href="/guide/" target="_blank" closeOnClick>
                {words.guide}
              </Menu.LinkItem>
              <Menu.Separator className="person-line" />
              <Menu.RadioGroup
                aria-label={common.language}
                value={language}
                onValueChange={(value: unknown) => {
                  const chosen = LANGUAGES.find((one) => one === value)
                  if (chosen !== undefined) setLanguage(chosen)
                }}
              >
                {LANGUAGES.map((one) => (
                  <Menu.RadioItem key={one} value={one} lang={one} closeOnClick>
                    {LANGUAGE_NAMES[one]}
                    <Menu.RadioItemIndicator>
                      <Check size={18} aria-hidden />
                    </Menu.RadioItemIndicator>
                  </Menu.RadioItem>
                ))}
              </Menu.RadioGroup>
              <Menu.Separator className="person-line" />
              <Menu.Item onClick={() => setDialog('sign-out')}>{common.signOut}</Menu.Item>
            </Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
      {dialog === 'device' && <DeviceDialog onClose={close} />}
      {dialog === 'sign-out' && (
        <SignOut who={{ id: me.user.id, role: me.role }} onSignedOut={onSignedOut} onClose={close} />
      )}
    </>
  )
}
