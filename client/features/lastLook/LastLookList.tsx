import type { Editor } from '@tiptap/core'
import { use, useEffect, useRef, useState } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { paperLang } from '#shared/plan/blocks/lang.ts'
import type { ProofPlace } from '#shared/reading/proofreading/finding.ts'
import { fixPlaces } from '../../editor/commands/fixPlaces.ts'
import { setPlanTitle } from '../../editor/commands/title.ts'
import { removeClutter } from '../../editor/paste/removeClutter.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { formatScreenDate, formatMonth, formatTime } from '../../i18n/dates.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { today } from '../../lib/dates.ts'
import { isFilled, Slot } from '../../plugins/Slot.tsx'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { PlacementLine } from '../annex/PlacementLine.tsx'
import { ReportFindingsContext } from '../check/reportFindingsContext.ts'
import { reportWords } from '../check/reportMessages.ts'
import { AnnexView } from './AnnexView.tsx'
import { ContradictionRow } from './ContradictionRow.tsx'
import { DisagreementRow } from './DisagreementRow.tsx'
import { FactRows } from './FactRows.tsx'
import { lastLookWords } from './messages.ts'
import { OfferRows } from './OfferRows.tsx'
import { Preview } from './Preview.tsx'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'
import { ScriptRow } from './ScriptRow.tsx'
import { MoneyRows, WorkRows } from './TableRows.tsx'
import { TitleRow } from './TitleRow.tsx'
import { TwoTotalsRow } from './TwoTotalsRow.tsx'
import { useOtherWriters, useReview } from './useReview.ts'
import './lastLook.css'

/** What the form's own button depends on. `offers` counts the rows whose owner was only offered. */
export type LastLookFindings = { hasTwoTotals: boolean; offers: number }

export type LastLookProps = {
  session: PlanSession
  /** Without an editor, the fixes become links. */
  editor: Editor | null
  /** An ISO date; today, while the form's field is empty. */
  meetingDate: string
  /** Its name, for the preview. */
  meeting: string
  /** Leaves for a block of the text, and for the comment on it. */
  onGo: (block: BlockId, thread?: EventId) => void
  /** Leaves for a side panel, or for the table. */
  onPanel: (panel: 'check' | 'comments' | 'table') => void
  /** Leaves to draft a current plan from this one. */
  onNextYear: () => void
  /** Called right after a fix, or its undo, has changed the text. */
  onEdited?: () => void
  onFound: (found: LastLookFindings) => void
}

const replacing = (places: readonly ProofPlace[]) => (editor: Editor) =>
  asOneUndo(editor, () => fixPlaces(editor, places))

export default function LastLookList(props: LastLookProps) {
  const { session, editor, meeting, onGo, onPanel, onNextYear, onEdited, onFound } = props
  const words = useMessages(lastLookWords)
  const { list } = useMessages(readingWords)
  const { endsReporting, reported } = useMessages(reportWords)
  const language = useLanguage()
  const date = /^\d{4}-\d\d-\d\d$/u.test(props.meetingDate) ? props.meetingDate : today()
  const review = useReview(session, date)
  const { unanswered, conflicts, answered, internal, unchanged, openConsultation } = review
  const { contradictions, clutter, splits, blanks, signingDate, endedIn, frozen } = review
  const { overspending, twoTotals, questions, unowned, offers, members } = review
  const hasTwoTotals = twoTotals !== null
  useEffect(() => onFound({ hasTwoTotals, offers: offers.length }), [onFound, hasTwoTotals, offers.length])
  const { document } = frozen
  const fromReports = use(ReportFindingsContext)
  const unreported = fromReports.find((one) => one.kind === 'unreported')
  const isEnding = unreported?.endsReporting === true
  const facts = [...review.facts, ...fromReports.filter(({ kind }) => kind === 'reported-later')]
  const doubts = fromReports.filter((one) => one.kind === 'to-confirm')
  const others = [...(unreported && !isEnding ? [unreported] : []), ...review.others]
  const { committee } = useMe()
  const isTraditional = document.lang === 'zh-Hant' && paperLang(document.lang, committee.name) === 'zh-Hans'
  const isUntitled = !document.title?.trim()
  const writers = useOtherWriters(session)
  const away = writers.filter(({ online }) => !online)
  const section = useRef<HTMLElement>(null)
  const [done, setDone] = useState('')
  const [isPreviewing, setPreviewing] = useState(false)

  const edit = (change: () => void, message: string): void => {
    change()
    onEdited?.()
    review.refresh()
    setDone(message)
    // The pressed button is gone.
    section.current?.focus()
  }
  const goTo = (name: string, block: BlockId) => ({ name, run: () => onGo(block) })
  const open = (name: string, panel: 'check' | 'comments') => ({ name, run: () => onPanel(panel) })
  const fix = (name: string, block: BlockId, change: (editor: Editor) => void, message: string) =>
    editor?.isEditable ? { name, run: () => edit(() => change(editor), message) } : goTo(words.edit, block)

  const onTable = (): void => onPanel('table')
  const { totals = [], otherFacts = [] } = Object.groupBy(facts, ({ kind }) =>
    kind === 'total' ? 'totals' : 'otherFacts',
  )
  const [firstUnchanged] = unchanged
  const [firstDoubt] = doubts
  const [firstUnsettled] = review.unsettled
  const [firstOffered] = review.offeredRows
  const [firstClutter] = clutter
  const [firstBlank] = blanks
  const isClean =
    !(overspending || twoTotals || questions.length + unowned.length + review.disagreements.length > 0) &&
    !(firstClutter || splits || firstBlank || signingDate || endedIn || isEnding || isUntitled) &&
    contradictions.length + facts.length + doubts.length + others.length + unchanged.length === 0
  const fine = [
    isClean && !firstUnsettled && !firstOffered && words.clean,
    answered > 0 && unanswered === 0 && words.answered(answered),
    writers.length > 0 && away.length === 0 && words.writersHere,
  ].filter((part) => part !== false)
  return (
    <section ref={section} className="last-look" aria-label={words.title} tabIndex={-1}>
      <ul className="list">
        <TwoTotalsRow {...{ twoTotals, editor, onGo, edit }} />
        <MoneyRows overspending={twoTotals ? null : overspending} {...{ questions, onTable, onGo }} />
        <FactRows facts={totals} onGo={onGo} />
        {conflicts > 0 && (
          <LastLookRow tone="bad" action={open(words.decide, 'check')}>
            {words.conflicts(conflicts)}
          </LastLookRow>
        )}
        {unanswered > 0 && (
          <LastLookRow tone="bad" action={open(words.answer, 'comments')}>
            {words.unanswered(unanswered)}
          </LastLookRow>
        )}
        {isUntitled &&
          (editor?.isEditable ? (
            <TitleRow
              journal={session.journal}
              onTitle={(title) => edit(() => setPlanTitle(editor, title), words.titled)}
            />
          ) : (
            <LastLookRow tone="bad" action={open(words.fillIn, 'check')}>
              {words.untitled}
            </LastLookRow>
          ))}
        <ContradictionRow {...{ contradictions, editor, onGo, edit }} />
        <OfferRows {...{ offers, members, editor, onGo, edit }} />
        {firstOffered && (
          <LastLookRow tone="warn" action={goTo(words.show, firstOffered.block)}>
            {words.offeredRows(review.offeredRows.length, lastLookExcerpt(firstOffered.quote))}
          </LastLookRow>
        )}
        <WorkRows {...{ questions, unowned, onTable, onGo }} />
        {internal.length > 0 && (
          <LastLookRow tone="warn" action={open(words.show, 'comments')}>
            {words.internal(internal.length)}
          </LastLookRow>
        )}
        {isEnding && (
          <LastLookRow tone="warn" action={open(words.show, 'check')}>
            {endsReporting(unreported.titles.length)}
          </LastLookRow>
        )}
        {endedIn && (
          <LastLookRow
            tone="warn"
            action={isFilled('nextPlanDialog') ? { name: words.nextYear, run: onNextYear } : undefined}
          >
            {words.ended(formatMonth(endedIn, language))}
          </LastLookRow>
        )}
        <DisagreementRow doc={session.doc} disagreements={review.disagreements} {...{ onGo, onPanel }} />
        {firstUnchanged && (
          <LastLookRow
            tone="warn"
            more={unchanged.length - 1}
            action={{ name: words.edit, run: () => onGo(firstUnchanged.block, firstUnchanged.thread) }}
          >
            {words.accepted(firstUnchanged.isPartly, lastLookExcerpt(firstUnchanged.comment)) +
              words.unchanged[firstUnchanged.scope](lastLookExcerpt(firstUnchanged.quote))}
          </LastLookRow>
        )}
        <FactRows facts={otherFacts} onGo={onGo} />
        {firstDoubt && (
          <LastLookRow tone="warn" more={doubts.length - 1} action={open(words.verify, 'check')}>
            “{lastLookExcerpt(firstDoubt.quote)}”{' '}
            {reported(firstDoubt.figure, firstDoubt.reported.join(' / '))}
          </LastLookRow>
        )}
        {firstClutter && (
          <LastLookRow
            tone="warn"
            action={fix(
              words.remove,
              firstClutter.block,
              (own) => removeClutter(own, clutter),
              words.removed,
            )}
          >
            {words.clutter(clutter.length, lastLookExcerpt(firstClutter.text))}
          </LastLookRow>
        )}
        {splits && (
          <LastLookRow
            tone="warn"
            action={fix(words.join, splits.block, replacing(splits.places), words.joined)}
          >
            {words.splits(lastLookExcerpt(splits.quote.replace(/\s*\n\s*/gu, '↵')))}
          </LastLookRow>
        )}
        {firstUnsettled && (
          <LastLookRow tone="warn" action={goTo(words.show, firstUnsettled.block)}>
            {words.unsettled(review.unsettled.length, lastLookExcerpt(firstUnsettled.text))}
          </LastLookRow>
        )}
        {firstBlank && (
          <LastLookRow tone="warn" action={goTo(words.fillIn, firstBlank.block)}>
            {words.blanks(lastLookExcerpt(firstBlank.text))}
          </LastLookRow>
        )}
        {signingDate && (
          <LastLookRow
            tone="warn"
            action={fix(words.useMeetingDate, signingDate.block, replacing([signingDate]), words.dated)}
          >
            {words.signingDate(signingDate.text, formatScreenDate(date, language))}
          </LastLookRow>
        )}
        {isTraditional && <ScriptRow doc={session.doc} editor={editor} edit={edit} />}
        {openConsultation && (
          <LastLookRow tone="warn" action={open(words.show, 'comments')}>
            {words.consultation(openConsultation.until && formatScreenDate(openConsultation.until, language))}
          </LastLookRow>
        )}
        {others.length > 0 && (
          <LastLookRow tone="warn" action={open(words.show, 'check')}>
            {words.toCheck(review.toCheck.length + fromReports.length + conflicts)}
          </LastLookRow>
        )}
        {away.length > 0 && (
          <LastLookRow tone="warn">
            {words.writersAway(
              list(
                away.map(({ name, syncedAt }) =>
                  words.syncedAt(name, syncedAt === null ? null : formatTime(syncedAt, language)),
                ),
              ),
            )}
          </LastLookRow>
        )}
        {!review.isSummary && (
          <Slot name="lastLook" plan={session.plan} frozen={frozen} meetingDate={date} onGo={onGo} />
        )}
        {fine.length > 0 && <LastLookRow tone="good">{fine.join(' · ')}</LastLookRow>}
      </ul>
      {!review.isSummary && <AnnexView frozen={frozen} />}
      <PlacementLine
        place="lastLook"
        session={session}
        editor={editor}
        mayChange={editor?.isEditable ?? false}
        onChanged={() => edit(() => undefined, '')}
      />
      <div className="row between last-look-footer">
        <Button small variant="link" onClick={() => setPreviewing(true)}>
          {words.preview}
        </Button>
        <span className="soft" aria-live="polite">
          {done}
          {done !== '' && (
            <Button small variant="link" onClick={() => edit(() => editor?.commands.undo(), '')}>
              {words.undo}
            </Button>
          )}
        </span>
      </div>
      {isPreviewing && (
        <Preview
          session={session}
          document={document}
          meeting={meeting}
          date={date}
          onClose={() => setPreviewing(false)}
        />
      )}
    </section>
  )
}
