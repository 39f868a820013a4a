import { Fragment, type ReactNode, useSyncExternalStore } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { ChangesNote } from '../../features/changes/ChangesNote.tsx'
import { MergeReview } from '../../features/conflicts/MergeReview.tsx'
import { PasteNote } from '../../features/import/PasteNote.tsx'
import { UnreadPlanNote } from '../../features/import/UnreadPlanNote.tsx'
import { FactNote } from '../../features/polish/FactNote.tsx'
import { OutdatedNote } from '../../features/status/OutdatedNote.tsx'
import { ReadOnlyNote } from '../../features/status/ReadOnlyNote.tsx'
import { RefusedNote } from '../../features/status/RefusedNote.tsx'
import { ResyncNote } from '../../features/status/ResyncNote.tsx'
import { StorageNote } from '../../features/status/StorageNote.tsx'
import { SuggestingNote } from '../../features/suggesting/SuggestingNote.tsx'
import { Slot } from '../../plugins/Slot.tsx'
import { isOutdated } from '../../sync/session/outdated.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { useMe } from '../../ui/useMe.ts'
import { RecordNotes } from './RecordNotes.tsx'
import type { PlanScreen } from './usePlanScreen.ts'

type Context = PlanScreen & {
  me: Me
  refused: ReturnType<typeof useRefused>
  access: ReturnType<PlanScreen['session']['access']['get']>
  /** The store keeps the text from being replaced, which `StorageNote` alone explains. */
  isBlocked: boolean
}

/** From the top down. Each says when it applies, and most then decide for themselves whether there is news. */
const NOTICES: Record<string, (context: Context) => ReactNode> = {
  refused: ({ refused, session, me, title }) =>
    refused !== null && <RefusedNote code={refused} session={session} name={me.user.name} title={title} />,
  readOnly: ({ editable, isGone, round, me, stage, access }) =>
    !editable && !isGone && round === null && <ReadOnlyNote role={me.role} stage={stage} access={access} />,
  suggesting: ({ isProjected, isBlocked, session, editable, access, startSuggesting }) =>
    !isProjected &&
    !isBlocked &&
    !isOutdated(access) && <SuggestingNote session={session} editable={editable} onStart={startSuggesting} />,
  storage: ({ session, title }) => <StorageNote session={session} title={title} />,
  resync: ({ session, editor, isBlocked }) => !isBlocked && <ResyncNote session={session} editor={editor} />,
  outdated: ({ session, access }) => <OutdatedNote journal={session.journal} access={access} />,
  merge: ({ session, editor, me, editable, commenting, tab, goTo, goToTable }) => (
    <MergeReview
      onOpen={commenting.open}
      session={session}
      editor={editor}
      user={me.user.id}
      editable={editable}
      onGo={goTo}
      onGoToRow={tab === 'table' ? (row) => goToTable({ kind: 'row', row }) : undefined}
    />
  ),
  changes: ({ session, me, editable, editor, goTo }) => (
    <ChangesNote session={session} user={me.user.id} editor={editable ? editor : null} onGo={goTo} />
  ),
  facts: ({ editable, session, goTo }) => editable && <FactNote doc={session.doc} onGo={goTo} />,
  summary: ({ summary, editor, session, editable, setReportFindings }) =>
    summary &&
    editor !== null && (
      <Slot
        name="summaryNotes"
        session={session}
        summary={summary}
        editor={editor}
        editable={editable}
        onFindings={setReportFindings}
      />
    ),
  unread: ({ editor, editable, summary, readNote }) =>
    editable && !summary && editor !== null && <UnreadPlanNote editor={editor} onRead={readNote.noteRead} />,
  paste: ({ editor, readNote, showText }) => (
    <PasteNote editor={editor} note={readNote.note} onUndone={showText} onClose={readNote.dropNote} />
  ),
  record: (screen) => !screen.isGone && <RecordNotes screen={screen} />,
}

/** Notices above the text. Usually there are none. */
export function PlanNotices({ screen }: { screen: PlanScreen }) {
  const { session } = screen
  const me = useMe()
  const refused = useRefused(session)
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const storage = useSyncExternalStore(session.facts.subscribe, () => session.facts.get().storage)
  const context = { ...screen, me, refused, access, isBlocked: storage === 'blocked' }
  return Object.entries(NOTICES).map(([name, notice]) => <Fragment key={name}>{notice(context)}</Fragment>)
}
