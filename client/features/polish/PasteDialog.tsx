import type { Editor } from '@tiptap/core'
import { useState } from 'react'
import {
  isBaseUnchanged,
  type NewVersion,
  type PasteScope,
  writeVersion,
} from '#shared/documents/polish/paste.ts'
import type { ReviewItem } from '#shared/documents/review/review.ts'
import { defaultAudience } from '#shared/record/permissions.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { editDirectly } from '../../editor/yjs/editDirectly.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { proposeRevision } from '../../sync/record/proposeRevision.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { FactChanges } from '../../ui/FactChanges.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { Redline } from '../../ui/Redline.tsx'
import { AudienceChoice } from '../../ui/ThreadAudience.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { useTask } from '../../ui/useTask.ts'
import { revisionWords } from '../comments/revisionMessages.ts'
import { ChangeList } from '../history/ChangeList.tsx'
import { saveBeforeImport } from '../history/versions.ts'
import { polishWords } from './messages.ts'
import { SummaryReview } from './SummaryReview.tsx'
import { useSources } from './useSources.ts'
import { type PartRevision, useRevision, type WholeRevision } from './useRevision.ts'
import { WarningList } from './WarningList.tsx'
import './polish.css'

/** A pasted whole text: its facts first, then a summary's review or a plan's comparison. */
function VersionPreview({ version, isOnline }: { version: WholeRevision; isOnline: boolean }) {
  const words = useMessages(polishWords)
  if (version.changes.every(({ kind }) => kind === 'same')) return <p role="status">{words.same}</p>
  return (
    <>
      <WarningList warnings={version.warnings} />
      <section className="stack compact polish-changes" aria-label={words.comparison} tabIndex={0}>
        {version.review ? (
          <SummaryReview review={version.review} />
        ) : (
          <ChangeList changes={version.changes} fieldsOf={version.fieldsOf} showAll={false} />
        )}
      </section>
      <p className={isOnline ? 'hint' : 'warning-note'}>{isOnline ? words.keepsOld : words.offline}</p>
    </>
  )
}

type Props = {
  session: PlanSession
  editor: Editor | null
  isAnswer: boolean
  onAdded: () => void
  onClose: () => void
}

const MAX_LENGTH = 200_000

const commentOf = ({ events: [first] }: ReviewItem) =>
  first?.body.kind === 'comment' ? { id: first.id, ...first.body } : []

function Suggestions({ revision: { sections, keptTables, items } }: { revision: PartRevision }) {
  const words = useMessages(polishWords)
  const { unchecked } = useMessages(revisionWords)
  const comments = items.toSorted((a, b) => a.order - b.order).flatMap(commentOf)
  const flagged = comments.filter(({ word }) => word?.facts)
  const known = items.length - comments.length
  const ends = sections?.filter((_, index) => index === 0 || index === sections.length - 1) ?? null
  return (
    <>
      <p role="status">
        {ends?.length !== 0 && words.found(ends)}
        {comments.length > 0 ? words.changes(comments.length) : words.same}
        {flagged.length > 0 && words.flagged(flagged.length)}
        {known > 0 && words.known(known)}
        {keptTables > 0 && words.keptTables(keptTables)}
      </p>
      {comments.length > 0 && (
        <>
          <ul className="list box divided prewrap polish-changes" aria-label={words.pasteTitle} tabIndex={0}>
            {[...flagged, ...comments.filter(({ word }) => !word?.facts)].map((comment) => {
              const change = suggestedText(comment)
              return (
                <li key={comment.id} className="padded">
                  {change ? <Redline {...change} /> : `${comment.text} ${words.manual}`}
                  <FactChanges facts={comment.word?.facts} />
                </li>
              )
            })}
          </ul>
          <p className="hint">{unchecked}</p>
        </>
      )}
    </>
  )
}

export default function PasteDialog({ session, editor, isAnswer, onAdded, ...props }: Props) {
  const me = useMe()
  const words = useMessages(polishWords)
  const kept = useDraft(session.journal, {
    name: 'revision',
    label: words.pasteTitle,
    initial: '',
    words: joinWords,
  })
  const text = kept.value
  const onClose = kept.closing(props.onClose)
  const [scope, setScope] = useState<PasteScope>()
  const [attempt, setAttempt] = useState(0)
  const { stage } = useStage(session)
  const [audience, setAudience] = useState(() => defaultAudience(me.role, stage))
  const task = useTask()
  const isTooLong = text.length > MAX_LENGTH
  const { sources, isMissing } = useSources(session)
  const people = useMemberNames(session.journal, true)
  const result = useRevision(session, { text: isTooLong ? '' : text, people, sources, scope, attempt })
  const revision = result?.revision
  const events = revision?.scope === 'part' ? revision.items.flatMap((item) => item.events) : []
  const suggest = (): void => {
    proposeRevision(session.journal, events, audience)
    onClose()
    onAdded()
  }
  const replace = async (version: NewVersion): Promise<void> => {
    await saveBeforeImport(me, session)
    if (editor === null) return
    if (!isBaseUnchanged(session.doc, version)) return setAttempt(attempt + 1)
    editDirectly(editor, session.doc, () => writeVersion(session.doc, version))
    onClose()
  }
  const refusal = isTooLong ? words.tooLong : revision === null && !result?.error && words.unrelated
  const isWhole = revision?.scope === 'whole'
  return (
    <Dialog
      help="polishing"
      className="stack polish-paste"
      size="large"
      dismissible={false}
      title={words.pasteTitle}
      description={isAnswer ? words.bringAnswer : words.effect}
      isBusy={task.isRunning}
      status={
        revision && (
          <Button variant="quiet" onClick={() => setScope(isWhole ? 'part' : 'whole')}>
            {isWhole ? words.asPart : words.asWhole}
          </Button>
        )
      }
      action={
        isWhole ? (
          <Button
            variant="primary"
            disabled={
              editor === null || task.isRunning || revision.changes.every(({ kind }) => kind === 'same')
            }
            onClick={() => task.run(() => replace(revision))}
          >
            {words.useVersion}
          </Button>
        ) : (
          <Button variant="primary" disabled={events.length === 0} onClick={suggest}>
            {words.submit}
          </Button>
        )
      }
      onClose={onClose}
    >
      <TextArea
        label={words.field}
        placeholder={words.placeholder}
        rows={revision ? 3 : 8}
        value={text}
        onChange={(next) => {
          kept.set(next)
          setScope(undefined)
          setAttempt(0)
        }}
      />
      <ErrorNote error={result?.error ?? task.error} />
      {(refusal || attempt > 0) && (
        <p role="alert" className="warning-note">
          {refusal || words.outdated}
        </p>
      )}
      {isMissing && <p className="warning-note">{words.noReports}</p>}
      {!result && !isTooLong && text.trim() !== '' && <p role="status">{words.comparing}</p>}
      {revision?.scope === 'part' && <Suggestions revision={revision} />}
      {revision?.scope === 'part' && revision.review && (
        <section className="stack compact polish-changes" aria-label={words.comparison} tabIndex={0}>
          <SummaryReview review={revision.review} />
        </section>
      )}
      {events.length > 0 && (
        <AudienceChoice role={me.role} stage={stage} value={audience} onChange={setAudience} />
      )}
      {isWhole && <VersionPreview version={revision} isOnline={session.facts.get().connected} />}
      {revision && revision.ignored.length > 0 && (
        <details>
          <summary>{words.ignored(revision.ignored.length)}</summary>
          <p className="soft prewrap">{revision.ignored.join('\n')}</p>
        </details>
      )}
    </Dialog>
  )
}
