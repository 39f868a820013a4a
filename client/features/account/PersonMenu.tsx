import { Check } from 'lucide-react'
import { useState } from 'react'
import { useLocation } from 'wouter'
import { colourOf } from '#shared/wire/personColour.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { signedInAccounts, homeOf } from '../../sync/account/accounts.ts'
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
import { Button } from '../../ui/Button.tsx'
import { helpAddress, type HelpTopic } from '../../ui/helpTopics.ts'
import { Menu, MenuGroup, MenuItem, MenuLink, MenuRadioGroup, MenuSeparator } from '../../ui/Menu.tsx'
import './personMenu.css'

const DeviceDialog = lazyDialog(() => import('./DeviceDialog.tsx'))

/** The manual's part for a page, by the first pattern that fits its path. Home gets the contents. */
const PAGE_TOPICS: readonly [RegExp, HelpTopic][] = [
  [/\/progress$/, 'progress'],
  [/\/materials$/, 'papers'],
  [/\/table$/, 'table'],
  [/\/year$/, 'months'],
  [/^\/plan/, 'writing'],
  [/^\/committee\/settings/, 'reminders'],
  [/^\/committee/, 'people'],
  [/^\/federation/, 'federation'],
]

/** If the server does not answer, that address says how else to get there. */
const openSettings = (): void => void call(serverApi.openSettings).catch(() => navigate('/settings'))

/** Plain links: a page load leaves nothing of the previous committee in memory. */
function CommitteeSwitcher() {
  const me = useMe()
  const words = useMessages(personWords)
  return (
    <MenuGroup label={words.switchCommittee}>
      {signedInAccounts(me).map(({ committee: { id, name } }) => (
        <MenuLink key={id} href={homeOf(id)} aria-current={id === me.committee.id}>
          {name}
          {id === me.committee.id && <Check size={18} aria-hidden />}
        </MenuLink>
      ))}
      <MenuSeparator />
    </MenuGroup>
  )
}

/** The account menu: switcher, committee page, another device, user guide, language, sign out. */
export function PersonMenu() {
  const me = useMe()
  const words = useMessages(personWords)
  const common = useMessages(commonWords)
  const language = useLanguage()
  const onSignedOut = useOnSignedOut()
  const [path] = useLocation()
  const topic = PAGE_TOPICS.find(([pattern]) => pattern.test(path))?.[1]
  const [dialog, setDialog] = useState<'device' | 'sign-out' | null>(null)
  const close = (): void => setDialog(null)
  const who = `${me.user.name} · ${me.guest ? common.guest : common.role[me.role]}`
  return (
    <>
      <Menu
        trigger={
          <Button variant="icon" className="person" aria-label={who} title={who}>
            <span aria-hidden style={{ backgroundColor: colourOf(me.user.id) }}>
              {Array.from(me.user.name)[0]}
            </span>
          </Button>
        }
      >
        <p className="menu-label" aria-hidden>
          {who}
        </p>
        {me.others !== undefined && <CommitteeSwitcher />}
        <MenuItem onClick={() => navigate('/committee')}>{words.committee}</MenuItem>
        <MenuItem onClick={() => setDialog('device')}>{words.device}</MenuItem>
        <MenuItem onClick={() => navigate('/device')}>{words.held}</MenuItem>
        {me.hasSettings && <MenuItem onClick={openSettings}>{common.settings}</MenuItem>}
        <MenuLink href={helpAddress(language, topic)} target="_blank" closeOnClick>
          {words.guide}
        </MenuLink>
        <MenuSeparator />
        <MenuRadioGroup
          label={common.language}
          options={LANGUAGES.map((one) => ({ value: one, label: LANGUAGE_NAMES[one], lang: one }))}
          value={language}
          onChange={setLanguage}
        />
        <MenuSeparator />
        <MenuItem onClick={() => setDialog('sign-out')}>{common.signOut}</MenuItem>
      </Menu>
      {dialog === 'device' && <DeviceDialog onClose={close} />}
      {dialog === 'sign-out' && (
        <SignOut who={{ id: me.user.id, role: me.role }} onSignedOut={onSignedOut} onClose={close} />
      )}
    </>
  )
}
