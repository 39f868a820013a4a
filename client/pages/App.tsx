import { Component, type ReactNode, useEffect, useState, useSyncExternalStore } from 'react'
import { Redirect, Route, Switch, useRoute } from 'wouter'
import { PlanId } from '#shared/plan/ids.ts'
import type { Me } from '#shared/wire/api.ts'
import { PLUGINS } from '../plugins/index.ts'
import type { PageProps } from '../plugins/types.ts'
import { accountHint } from '../sync/account/accounts.ts'
import { NetworkError } from '../api/errors.ts'
import { heardOfMove } from '../api/heardOfMove.ts'
import type { DevicePageProps } from './device/DevicePage.tsx'
import { commonWords } from '../i18n/common.ts'
import { messagesNow, useMessages } from '../i18n/messages.ts'
import { EntryLayout } from '../ui/EntryLayout.tsx'
import type { EntryProps } from '../features/entry/entryForm.tsx'
import { FilingNumber } from '../features/entry/FilingNumber.tsx'
import { JoinPage } from '../features/entry/JoinPage.tsx'
import { AskToJoin } from '../features/entry/lazyAskToJoin.tsx'
import { LoginPage } from '../features/entry/LoginPage.tsx'
import type { MovePageProps } from '../features/move/MovePage.tsx'
import { MeContext } from '../ui/useMe.ts'
import { LoadFailedNote } from '../ui/LoadFailedNote.tsx'
import { Loading } from '../ui/Loading.tsx'
import { ErrorNote } from '../ui/ErrorNote.tsx'
import { HomeButton } from '../ui/HomeButton.tsx'
import { SignedOutContext } from '../features/account/signedOutContext.ts'
import { navigate, useLinkSecret } from '../lib/router.ts'
import { isPageReady, prefetch } from '../lib/prefetch.ts'
import { lazyComponent } from '../ui/lazyComponent.tsx'
import { Button } from '../ui/Button.tsx'
import { PlanPage } from './plan/PlanPage.tsx'
import { tabAt } from './plan/views.ts'
import { type SignInState, useSession } from './useSession.ts'

const PageLoading = (): ReactNode => <Loading className="card-page" />

const HomePage = lazyComponent(
  prefetch(() => import('./home/HomePage.tsx')),
  PageLoading,
)
const StartPage = lazyComponent<EntryProps>(() => import('../features/entry/StartPage.tsx'), PageLoading)
const VerifyPage = lazyComponent(() => import('../features/publish/verify/VerifyPage.tsx'), PageLoading)
const DevicePage = lazyComponent<DevicePageProps>(() => import('./device/DevicePage.tsx'), PageLoading)
const MovePage = lazyComponent<MovePageProps>(() => import('../features/move/MovePage.tsx'), PageLoading)
const ArrivalPage = lazyComponent<Pick<EntryProps, 'onEntered'>>(
  () => import('../features/move/ArrivalPage.tsx'),
  PageLoading,
)
const CommitteePage = lazyComponent(
  prefetch(() => import('./committee/CommitteePage.tsx')),
  PageLoading,
)
const CommitteeSettingsPage = lazyComponent(
  () => import('./committee/CommitteeSettingsPage.tsx'),
  PageLoading,
)

const AppNotes = lazyComponent<{ me: Me | null }>(
  prefetch(() => import('../features/status/AppNotes.tsx')),
  () => null,
)

const PAGES = PLUGINS.flatMap(({ pages = [] }) => pages)
const ENTRY_PAGES = PAGES.filter(({ isEntry }) => isEntry)
const MEMBER_PAGES = PAGES.filter(({ isEntry }) => !isEntry)
const ENTRY_PATH = new RegExp(
  `^(/start|/join|/login|/arrive|/verify${ENTRY_PAGES.map(({ path }) => `|${path}`).join('')})/?$`,
  'i',
)

const pluginRoutes = (pages: typeof PAGES, props: Omit<PageProps, 'id'>): ReactNode =>
  pages.map(({ path, Page }) => (
    <Route<{ id?: string }> key={path} path={path}>
      {({ id = '' }) => <Page key={id} id={id} {...props} />}
    </Route>
  ))

/** `--covered` is the height at the bottom of the screen that notes lie over, for what must stay clear of them. */
function publishCover(notes: HTMLElement | null): (() => void) | undefined {
  if (notes === null) return undefined
  const { style } = document.documentElement
  const observer = new ResizeObserver(() => {
    const { top, height } = notes.getBoundingClientRect()
    style.setProperty('--covered', height === 0 ? null : `${innerHeight - top}px`)
  })
  observer.observe(notes)
  return () => observer.disconnect()
}

function NoteArea({ me }: { me: Me | null }) {
  const isReady = useSyncExternalStore(isPageReady.subscribe, isPageReady.get)
  return (
    <div ref={publishCover} className="app-notes">
      <LoadFailedNote />
      {isReady && <AppNotes me={me} />}
    </div>
  )
}

/** Catches render errors and offers a reload. */
class ErrorBoundary extends Component<{ children: ReactNode }, { failed: boolean }> {
  override state = { failed: false }
  static getDerivedStateFromError(): { failed: boolean } {
    return { failed: true }
  }
  override render(): ReactNode {
    if (!this.state.failed) return this.props.children
    const words = messagesNow(commonWords)
    return (
      <EntryLayout title={words.product}>
        <p role="alert">{words.broken}</p>
        <Button variant="primary" onClick={() => location.reload()}>
          {words.reload}
        </Button>
      </EntryLayout>
    )
  }
}

/** A visitor is shown the new address instead, once the server has named one. */
function UnlessMoving({ children }: { children: ReactNode }): ReactNode {
  const to = useSyncExternalStore(heardOfMove.subscribe, heardOfMove.get)?.to
  return to === undefined ? children : <MovePage to={to} me={null} />
}

function NotFound() {
  const words = useMessages(commonWords)
  return (
    <EntryLayout title={words.notFoundTitle}>
      <HomeButton />
    </EntryLayout>
  )
}

/** Routes that need a signed-in user. */
function MemberRoutes({
  session,
  onEntered,
}: {
  session: SignInState
  onEntered: (me: Me) => Promise<void>
}) {
  const words = useMessages(commonWords)
  const token = useLinkSecret()
  const [isAsking, setAsking] = useState(false)
  const [isPlanRoute] = useRoute('/plan/:id')
  // The plan page reports for itself, once the editor is ready.
  const isReady = session.kind === 'signed-in' ? !isPlanRoute : session.kind !== 'loading'
  useEffect(() => {
    if (isReady) isPageReady.set(true)
  }, [isReady])
  // Home shows the move. Afterwards she may go back to a plan, to copy from it.
  const isMoving = session.kind === 'signed-in' && session.me.movingTo !== undefined
  useEffect(() => {
    if (isMoving && !['/', '/device'].includes(location.pathname)) navigate('/')
  }, [isMoving])
  if (session.kind === 'loading') return <PageLoading />
  if (session.kind === 'failed' || session.kind === 'unreachable') {
    return (
      <EntryLayout title={words.product}>
        <ErrorNote error={session.kind === 'failed' ? session.error : new NetworkError()} />
      </EntryLayout>
    )
  }
  if (session.kind === 'signed-out') {
    if (session.stranded && !isAsking)
      return <DevicePage me={session.stranded} onAsk={() => setAsking(true)} />
    return (
      <>
        <NoteArea me={null} />
        <UnlessMoving>
          <AskToJoin plan={accountHint().plan} onEntered={onEntered} />
        </UnlessMoving>
        <FilingNumber />
      </>
    )
  }
  const { me } = session
  return (
    <MeContext value={me}>
      <NoteArea me={me} />
      <Switch key={me.user.id}>
        <Route path="/">
          {me.movingTo === undefined ? <HomePage /> : <MovePage to={me.movingTo} me={me} />}
        </Route>
        <Route path="/committee">
          <CommitteePage />
        </Route>
        <Route path="/committee/settings">
          <CommitteeSettingsPage />
        </Route>
        <Route path="/device">
          <DevicePage me={me} />
        </Route>
        {pluginRoutes(MEMBER_PAGES, { token, onEntered })}
        <Route path="/plan/:id/:page?">
          {({ id, page }) => {
            const plan = PlanId.safeParse(id).data
            const tab = tabAt(page)
            return plan && tab ? <PlanPage key={plan} plan={plan} tab={tab} /> : <NotFound />
          }}
        </Route>
        <Route component={NotFound} />
      </Switch>
    </MeContext>
  )
}

function Routes() {
  const [isEntering] = useRoute(ENTRY_PATH)
  const { session, enter, onSignedOut } = useSession(isEntering)
  const token = useLinkSecret()
  return (
    <Switch>
      <Route path="/start">
        <StartPage key={token} token={token} onEntered={enter} />
      </Route>
      <Route path="/login">
        {token === '' ? (
          <Redirect to="/" replace />
        ) : (
          <LoginPage key={token} token={token} onEntered={enter} />
        )}
      </Route>
      <Route path="/arrive">
        <ArrivalPage onEntered={enter} />
      </Route>
      <Route path="/join">
        <UnlessMoving>
          <JoinPage key={token} token={token} onEntered={enter} />
        </UnlessMoving>
      </Route>
      {pluginRoutes(ENTRY_PAGES, { token, onEntered: enter })}
      <Route path="/verify">
        <VerifyPage />
      </Route>
      <Route>
        <SignedOutContext value={onSignedOut}>
          <MemberRoutes session={session} onEntered={enter} />
        </SignedOutContext>
      </Route>
    </Switch>
  )
}

export function App() {
  return (
    <ErrorBoundary>
      <Routes />
      <Route path={/^\/(start|join|login|arrive)\/?$/i} component={FilingNumber} />
    </ErrorBoundary>
  )
}
