import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import type { Editor } from '@tiptap/core'
import { Ellipsis, MessageSquare } from 'lucide-react'
import { type ReactNode, useSyncExternalStore } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { setPlanTitle } from '../../editor/commands/title.ts'
import { toolbarWords } from '../../editor/messages/toolbar.ts'
import { requestTool } from '../../editor/toolbar/toolRequest.ts'
import { PersonMenu } from '../../features/account/PersonMenu.tsx'
import { SaveChip } from '../../features/status/SaveChip.tsx'
import { suggestingWords } from '../../features/suggesting/messages.ts'
import { useMaySuggest } from '../../features/suggesting/useMaySuggest.ts'
import { tokenTitle } from '../../features/tokens/title.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem, MenuSeparator } from '../../ui/Menu.tsx'
import { useMe } from '../../ui/useMe.ts'
import { CountBadge } from './CountBadge.tsx'
import { planWords } from './messages.ts'
import { useOpenCounts } from './OpenIssues.tsx'
import { People } from './People.tsx'
import { ShellHeader } from './ShellHeader.tsx'
import { TitleField } from './TitleField.tsx'
import type { PlanDialog, PlanScreen } from './usePlanScreen.ts'
import { hasDrawers, hasEditor, type Panel, PHONE, tabAddress } from './views.ts'

type Props = { screen: PlanScreen }

function titleOf({ session, editor, editable, name, title }: PlanScreen): ReactNode {
  if (!editable || editor === null) return title
  const rename = (given: string): void => {
    setPlanTitle(editor, given)
    // A name given on import would override the new title.
    session.front.delete('title')
  }
  return <TitleField journal={session.journal} title={title} name={name} onName={rename} />
}

/** Without a rail, the comments get this button, and the other panels are under 更多. */
function CommentsButton({ screen: { panel, tab, showPanel, closePanel } }: Props) {
  const words = useMessages(planWords)
  const { counts, hasUnread } = useOpenCounts()
  const isOpen = hasEditor(tab) && panel === 'comments'
  return (
    <Button
      variant="icon"
      data-opens="comments"
      aria-expanded={isOpen}
      onClick={() => (isOpen ? closePanel() : showPanel('comments'))}
    >
      <MessageSquare size={18} aria-hidden />
      <span className="sr-only">{words.comments}</span>
      <CountBadge of={counts.comments} hasUnread={hasUnread} />
    </Button>
  )
}

function PanelItems({ panels, onShow }: { panels: readonly Panel[]; onShow: (panel: Panel) => void }) {
  const words = useMessages(planWords)
  const { counts } = useOpenCounts()
  return (
    <>
      {panels
        .filter((name) => name !== 'outline' || hasDrawers())
        .map((name) => (
          <MenuItem key={name} onClick={() => onShow(name)}>
            {words[name]} <CountBadge of={counts[name]} />
          </MenuItem>
        ))}
      <MenuSeparator />
    </>
  )
}

/** The header with its controls: what is saved, who is here, and what can be done with the whole plan. */
export function PlanHeader({ screen, isAmendment }: Props & { isAmendment: boolean }) {
  const { session, editor, editable, isGone, setDialog } = screen
  const words = useMessages(planWords)
  const { find } = useMessages(toolbarWords)
  const { mode } = useMessages(suggestingWords)
  const tokens = useMessages(tokenTitle)
  const maySuggest = useMaySuggest(session)
  const { user, role, guest } = useMe()
  const isGuest = guest === true
  const isCompact = useMediaQuery(PHONE, { noSsr: true }) || isGuest
  const isTracked = isAdopted(screen.stage) || screen.summary !== undefined || isAmendment
  const { threads } = session.journal
  // A guest starts with the stage bar's two buttons.
  const isReading = useSyncExternalStore(
    threads.subscribe,
    () => isGuest && !threads.get().some(({ author }) => author === user.id),
  )
  const panels = screen.panels.filter((name) =>
    isCompact ? name !== 'table' && (name !== 'comments' || isReading) : name === 'history',
  )
  const action = (dialog: Exclude<PlanDialog, 'pasteRevision' | 'tokens'>) => ({
    name: words[dialog],
    run: () => setDialog(dialog),
  })
  const findIn = (text: Editor): void => {
    screen.closePanel()
    requestTool(text, 'find')
  }
  const mayShare = mayInvite(role) && !isGone
  const inMenu = [
    isCompact &&
      !isGuest &&
      editor !== null &&
      screen.tab === 'text' &&
      screen.round === null && { name: find, run: () => findIn(editor) },
    isGuest && { name: words.tab.materials, run: () => navigate(tabAddress(session.plan, 'materials')) },
    isCompact && mayShare && action('share'),
    maySuggest && !screen.isSuggesting && { name: mode, run: screen.startSuggesting },
    editable && action('import'),
    editable && action('copyToPolish'),
    // On a phone, Home's menu for the plan is the place for these until it is adopted.
    ...(isCompact && screen.round === null ? [] : Object.values(screen.reuse.actions)),
    mayShare && { name: tokens.title, run: () => setDialog('tokens') },
    !isGone && action('erase'),
  ].filter((one) => one !== false)
  return (
    <ShellHeader
      plan={session.plan}
      tab={screen.tab}
      title={titleOf(screen)}
      lang={screen.name === '' ? undefined : screen.lang}
      summarised={screen.summary?.plan}
      isTracked={isTracked}
    >
      <SaveChip session={session} />
      {isCompact ? (
        !isReading && <CommentsButton screen={screen} />
      ) : (
        <>
          <People awareness={session.awareness} />
          {mayShare && <Button onClick={() => setDialog('share')}>{words.share}</Button>}
        </>
      )}
      {panels.length + inMenu.length > 0 && (
        <Menu
          trigger={
            <Button variant="icon" className="plan-more" aria-label={words.more} title={words.more}>
              <Ellipsis size={18} aria-hidden />
            </Button>
          }
        >
          {panels.length > 0 && <PanelItems panels={panels} onShow={screen.showPanel} />}
          {inMenu.map(({ name, run }) => (
            <MenuItem key={name} onClick={run}>
              {name}
            </MenuItem>
          ))}
        </Menu>
      )}
      <PersonMenu />
    </ShellHeader>
  )
}
