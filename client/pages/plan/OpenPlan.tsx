import type { Editor } from '@tiptap/core'
import { useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { Role } from '#shared/record/roles.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { LastPlace, type ReadingPlace } from '../../editor/navigation/useReadingPlace.ts'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { SaveBadge } from '../../features/status/SaveBadge.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { PlanFiles } from '../../sync/files/planFiles.ts'
import type { EditedText } from '../../sync/planSession.ts'
import type { TextSession } from '../../sync/session/sessionManager.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { FilesContext } from '../../ui/files/filesContext.ts'
import { lazyComponent, useLazyModule } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { MeContext, useMe } from '../../ui/useMe.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { TEXT_PLACEHOLDER } from './FirstText.tsx'
import { OpenIssues } from './OpenIssues.tsx'
import type { Loaded } from './PlanRecordLoader.tsx'
import { type AppLocation, ShellPlaceholder } from './ShellHeader.tsx'
import { hasDrawers, hasEditor } from './views.ts'
import './plan.css'
import './planNotes.css'

const loadRecord = prefetch(() => import('./PlanRecordLoader.tsx'))
const Suggesting = lazyComponent(
  prefetch(() => import('../../features/suggesting/Suggesting.tsx')),
  () => <Loading className="soft plan-body plan-loading" />,
)

type TextTabProps = Partial<Loaded> & {
  text: EditedText
  title: string
  lang: string | undefined
  editable: boolean
  showsTable: boolean
  isHidden: boolean
  onEditor: (editor: Editor | null) => void
}

/** The editor keeps its place in the tree while the record and the controls arrive, so typing is not interrupted. */
function TextTab({ text, title, screen, controls, showsTable, isHidden, ...editing }: TextTabProps) {
  const { user } = useMe()
  useTabTitle(title)
  if (screen?.isSuggesting)
    return (
      <Suggesting
        session={screen.session}
        showsTable={showsTable}
        onLeave={screen.stopSuggesting}
        onSubmitted={() => screen.showPanel('comments')}
      />
    )
  return (
    <>
      {!showsTable &&
        !isHidden &&
        (screen && controls ? <controls.AboveText screen={screen} /> : TEXT_PLACEHOLDER)}
      <main className="plan-main" hidden={isHidden} tabIndex={screen?.round && !showsTable ? 0 : undefined}>
        {screen && controls && <controls.PlanNotices screen={screen} />}
        <PlanEditor {...editing} session={text} name={user.name} extensions={screen?.extensions}>
          {screen && controls && !showsTable && <controls.TextTools screen={screen} />}
        </PlanEditor>
        {showsTable &&
          (screen && controls ? (
            <controls.TaskTablePanel isPage screen={screen} />
          ) : (
            <Loading className="soft plan-loading" />
          ))}
      </main>
      {screen && controls && <controls.PlanSide screen={screen} />}
    </>
  )
}

/** The header and the stage bar of every tab, and below them the text or its table. */
function PlanShell({ plan, tab, text, files }: AppLocation & { text: TextSession; files: PlanFiles }) {
  const { role } = useMe()
  const { untitled } = useMessages(commonWords)
  const record = useLazyModule(loadRecord)
  const [editor, setEditor] = useState<Editor | null>(null)
  const [{ screen, controls }, setLoaded] = useState<Partial<Loaded>>({})
  const [first] = useState(() => {
    const { front, blocks } = blocksOfDoc(text.doc)
    return { name: planName(front, blocks), lang: langOfBlocks(blocks) }
  })
  const { name, lang } = screen?.lang === undefined ? first : screen
  const title = name || untitled
  const access = useSyncExternalStore(text.access.subscribe, text.access.get)
  const isGone = useRefused(text) === 'not-found'
  // The relay's word covers a frozen plan too. The record adds only a freeze that this device has yet to send.
  const editable = !isGone && !screen?.round && (access?.mayWrite ?? mayWrite(role, 'draft'))
  const shownTab = screen?.tab ?? tab
  const isHidden = !hasEditor(shownTab)
  // The undo history lives in the editor, and must outlast a download.
  const isKept = shownTab === 'materials' && editable && editor?.isDestroyed === false && editor.can().undo()
  return (
    <PlanLang value={lang}>
      {record && (
        <record.PlanRecordLoader
          {...{ text, tab, editable, isGone }}
          editor={isHidden ? null : editor}
          onChange={setLoaded}
        />
      )}
      <OpenIssues screen={screen} Counter={record?.IssueCounter}>
        <div
          className="plan-parts"
          data-panel={screen?.panel ?? undefined}
          data-suggesting={screen?.isSuggesting}
          onKeyDown={({ nativeEvent: event, currentTarget, defaultPrevented }) => {
            // A dialog or popover closes first; its events reach this element through a portal.
            const isInside = event.target instanceof Node && currentTarget.contains(event.target)
            if (event.key === 'Escape' && isInside && !defaultPrevented && !isImeKey(event) && hasDrawers())
              screen?.closePanel()
          }}
        >
          {screen && controls ? (
            <controls.Top screen={screen} />
          ) : (
            <ShellPlaceholder plan={plan} tab={tab} title={title} lang={name ? lang : undefined}>
              <SaveBadge facts={text.facts} access={text.access} />
            </ShellPlaceholder>
          )}
          {(!isHidden || isKept) && (
            <TextTab
              {...{ screen, title, lang, isHidden }}
              // The browser's own undo would reach a hidden text.
              editable={editable && !isHidden}
              controls={isHidden ? undefined : controls}
              showsTable={tab === 'table'}
              text={{ ...text, plan, files }}
              onEditor={setEditor}
            />
          )}
        </div>
      </OpenIssues>
    </PlanLang>
  )
}

/** The plan screen, for the role that the relay reported last: it may have changed since the app loaded. */
export default function OpenPlan({ text, ...place }: AppLocation & { text: TextSession }) {
  const loaded = useMe()
  const reported = useSyncExternalStore(text.access.subscribe, () => text.access.get()?.role)
  const me = useMemo(() => ({ ...loaded, role: Role.catch(loaded.role).parse(reported) }), [loaded, reported])
  // Not in an effect: the editor must replace the first text in one commit, to keep the scroll position.
  const files = text.openFiles(PlanFiles)
  const lastPlace = useRef<ReadingPlace | null>(null)
  return (
    <MeContext value={me}>
      <FilesContext value={files}>
        <LastPlace value={lastPlace}>
          <PlanShell key={text.doc.guid} {...place} text={text} files={files} />
        </LastPlace>
      </FilesContext>
    </MeContext>
  )
}
