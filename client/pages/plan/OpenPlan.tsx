import type { Editor } from '@tiptap/core'
import { useEffect, useMemo, useSyncExternalStore } from 'react'
import { BlockId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import { highlightRange, positionOf } from '../../editor/navigation/goToBlock.ts'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { isImeKey } from '../../lib/ime.ts'
import { isPageReady, prefetch } from '../../lib/prefetch.ts'
import { useFragment } from '../../lib/router.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { FilesContext } from '../../ui/files/filesContext.ts'
import { lazyComponent, useLazyModule } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { MeContext, useMe } from '../../ui/useMe.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { TEXT_PLACEHOLDER } from './FirstText.tsx'
import { OpenIssues } from './OpenIssues.tsx'
import { ShellPlaceholder } from './ShellHeader.tsx'
import { type PlanScreen, usePlanScreen } from './usePlanScreen.ts'
import { hasDrawers, type Tab } from './views.ts'
import './plan.css'
import './planNotes.css'

/** Highlights `text` in a block, or else the whole block. Returns false if the block is missing. */
function reveal(editor: Editor, block: BlockId, text: string | null): boolean {
  const position = positionOf(editor, block)
  const node = position === null ? null : editor.state.doc.nodeAt(position)
  if (node === null) return false
  // The separators are as long as the positions they stand for.
  const content = node.textBetween(0, node.content.size, '\n\n', '\n')
  const match = text !== null && content.includes(text) ? text : content
  highlightRange(editor, { block, start: content.indexOf(match), length: match.length })
  return true
}

/** Shows `#block=ID&text=WORDS` until the user starts editing. A cached text may lack the block until it syncs. */
function useBlockLink(editor: Editor | null): void {
  const fragment = useFragment()
  useEffect(() => {
    const params = new URLSearchParams(fragment)
    const block = BlockId.safeParse(params.get('block')).data
    if (editor === null || block === undefined) return undefined
    let frame = 0
    const attempt = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        if (editor.isDestroyed || reveal(editor, block, params.get('text'))) editor.off('update', attempt)
      })
    }
    const stop = (): void => {
      cancelAnimationFrame(frame)
      editor.off('update', attempt).off('focus', stop)
      highlightRange(editor, null)
    }
    editor.on('update', attempt).on('focus', stop)
    attempt()
    return stop
  }, [editor, fragment])
}

const loadControls = prefetch(() => import('./PlanControls.tsx'))
const Suggesting = lazyComponent(
  prefetch(() => import('../../features/suggesting/Suggesting.tsx')),
  () => <Loading className="soft plan-body plan-loading" />,
)

/** Ctrl+Z outside the text and any field undoes what a panel changed. */
const isUndoOutside = ({ key, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): boolean =>
  key.toLowerCase() === 'z' &&
  (ctrlKey || metaKey) &&
  !shiftKey &&
  target instanceof Element &&
  target.closest('input, textarea, .select, [role="listbox"], [contenteditable]') === null

type Props = { session: PlanSession; tab: Tab }
type Controls = Awaited<ReturnType<typeof loadControls>>

/** The editor comes first, so that one can type while the controls around it are loading. */
function TextTab({ screen, controls }: { screen: PlanScreen; controls: Controls | null }) {
  const { user } = useMe()
  useTabTitle(screen.title)
  useBlockLink(screen.editor)
  if (screen.isSuggesting)
    return (
      <Suggesting
        session={screen.session}
        onLeave={screen.showText}
        onSubmitted={() => screen.showPanel('comments')}
      />
    )
  return (
    <>
      {controls ? <controls.AboveText screen={screen} /> : TEXT_PLACEHOLDER}
      <main className="plan-main" tabIndex={screen.round === null ? undefined : 0}>
        {controls && <controls.Notes screen={screen} />}
        <PlanEditor
          session={screen.session}
          name={user.name}
          editable={screen.editable}
          onEditor={screen.setEditor}
          lang={screen.lang}
          extensions={screen.extensions}
        >
          {controls && <controls.TextTools screen={screen} />}
        </PlanEditor>
      </main>
      {controls && <controls.Side screen={screen} />}
    </>
  )
}

/** The header and the stage bar of every tab, and the text below them on its own. */
function PlanShell({ session, tab }: Props) {
  const screen = usePlanScreen(session, tab)
  const { editor, editable, name, lang } = screen
  const controls = useLazyModule(loadControls)
  useEffect(() => {
    if (controls !== null) isPageReady.set(true)
  }, [controls])
  return (
    <PlanLang value={lang}>
      <OpenIssues screen={screen}>
        <div
          className="plan-parts"
          data-panel={screen.panel ?? undefined}
          data-suggesting={screen.isSuggesting}
          onKeyDown={({ nativeEvent: event, currentTarget, defaultPrevented }) => {
            if (editor !== null && editable && isUndoOutside(event)) {
              event.preventDefault()
              editor.commands.undo()
            }
            // A dialog or popover closes first; its events reach this element through a portal.
            const isInside = event.target instanceof Node && currentTarget.contains(event.target)
            if (event.key === 'Escape' && isInside && !defaultPrevented && !isImeKey(event) && hasDrawers())
              screen.closePanel()
          }}
        >
          {controls ? (
            <controls.Top screen={screen} />
          ) : (
            <ShellPlaceholder
              plan={session.plan}
              tab={tab}
              title={screen.title}
              lang={name ? lang : undefined}
            />
          )}
          {tab === 'text' && <TextTab screen={screen} controls={controls} />}
        </div>
      </OpenIssues>
    </PlanLang>
  )
}

/** The plan screen, for the role that the relay reported last: it may have changed since the app loaded. */
export default function OpenPlan({ session, tab }: Props) {
  const loaded = useMe()
  const reported = useSyncExternalStore(session.access.subscribe, () => session.access.get()?.role)
  const me = useMemo(() => ({ ...loaded, role: Role.catch(loaded.role).parse(reported) }), [loaded, reported])
  return (
    <MeContext value={me}>
      <FilesContext value={session.files}>
        <PlanShell session={session} tab={tab} />
      </FilesContext>
    </MeContext>
  )
}
