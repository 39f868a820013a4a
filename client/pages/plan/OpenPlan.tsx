import { useEffect, useMemo, useSyncExternalStore } from 'react'
import { Role } from '../../../shared/record/roles.ts'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { isImeKey } from '../../lib/ime.ts'
import { isPageReady, prefetch } from '../../lib/prefetch.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { FilesContext } from '../../ui/files/filesContext.ts'
import { useLazyModule } from '../../ui/lazyComponent.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { MeContext, useMe } from '../../ui/useMe.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { HeaderPlaceholder } from './FirstText.tsx'
import { OpenIssues } from './OpenIssues.tsx'
import { useBlockLink } from './useBlockLink.ts'
import { usePlanScreen } from './usePlanScreen.ts'
import './plan.css'
import './planNotes.css'

const loadControls = prefetch(() => import('./PlanControls.tsx'))

/** Ctrl+Z outside the text and any field undoes what a panel changed. */
const isUndoOutside = ({ key, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): boolean =>
  key.toLowerCase() === 'z' &&
  (ctrlKey || metaKey) &&
  !shiftKey &&
  target instanceof Element &&
  target.closest('input, textarea, .select, [role="listbox"], [contenteditable]') === null

/** The editor comes first, so that one can type while the controls around it are loading. */
function PlanLayout({ session }: { session: PlanSession }) {
  const { user } = useMe()
  const screen = usePlanScreen(session)
  const { editor, editable } = screen
  const controls = useLazyModule(loadControls)
  useTabTitle(screen.title)
  useBlockLink(editor)
  useEffect(() => {
    if (controls !== null) isPageReady.set(true)
  }, [controls])
  return (
    <PlanLang value={screen.lang}>
      <OpenIssues screen={screen}>
        <div
          className="plan"
          data-view={screen.view}
          onKeyDown={(event) => {
            if (editor !== null && editable && isUndoOutside(event.nativeEvent)) {
              event.preventDefault()
              editor.commands.undo()
            }
            if (event.key === 'Escape' && !event.defaultPrevented && !isImeKey(event.nativeEvent))
              screen.setView('text')
          }}
        >
          {controls ? (
            <controls.Top screen={screen} />
          ) : (
            <HeaderPlaceholder name={screen.name} lang={screen.lang} />
          )}
          <main className="plan-main">
            {controls && <controls.Notes screen={screen} />}
            <PlanEditor
              session={session}
              name={user.name}
              editable={editable}
              onEditor={screen.setEditor}
              lang={screen.lang}
              extensions={screen.extensions}
            >
              {controls && <controls.TextTools screen={screen} />}
            </PlanEditor>
          </main>
          {controls ? <controls.Side screen={screen} /> : <aside className="plan-panel" />}
        </div>
      </OpenIssues>
    </PlanLang>
  )
}

/** The plan screen, for the role that the relay reported last: it may have changed since the app loaded. */
export default function OpenPlan({ session }: { session: PlanSession }) {
  const loaded = useMe()
  const reported = useSyncExternalStore(session.access.subscribe, () => session.access.get()?.role)
  const me = useMemo(() => ({ ...loaded, role: Role.catch(loaded.role).parse(reported) }), [loaded, reported])
  return (
    <MeContext value={me}>
      <FilesContext value={session.files}>
        <PlanLayout session={session} />
      </FilesContext>
    </MeContext>
  )
}
