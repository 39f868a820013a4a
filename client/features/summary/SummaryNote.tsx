import type { Editor } from '@tiptap/core'
import { useEffect, useMemo, useState } from 'react'
import type { Finding } from '#shared/plan/check.ts'
import type { SummaryRef } from '#shared/plan/summaryRef.ts'
import { mayReport } from '#shared/record/progress.ts'
import type { SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import { readDrafted } from '#shared/text/draftedSentences.ts'
import { currentFigures } from '#shared/year/summary/currentFigures.ts'
import { draftSummary, unreportedTitles } from '#shared/year/summary/draft.ts'
import { cutoffOf } from '#shared/year/summary/period.ts'
import { FROM_OUTLINE, type Redraft, redrafts, sentenceHashes } from '#shared/year/summary/redraft.ts'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { commonWords } from '../../i18n/common.ts'
import { formatDate } from '../../i18n/dates.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { Menu, MenuGroup, MenuItem, MenuSeparator } from '../../ui/Menu.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { useProgress } from '../progress/useProgress.ts'
import { changedFigures } from './figureLinks.ts'
import { summaryWords } from './messages.ts'
import { OutlineForm } from './OutlineForm.tsx'

const SummaryDialog = lazyDialog(() => import('./SummaryDialog.tsx'))

type Props = {
  session: PlanSession
  summary: SummaryRef
  editor: Editor
  editable: boolean
  onFindings: (findings: readonly Finding[]) => void
}

const MAX_LABEL = 16
const shorten = (text: string): string => (text.length > MAX_LABEL ? `${text.slice(0, MAX_LABEL)}…` : text)

/** Above a summary's text. Follows the plan's reports: offers what is new, and passes what differs to the check. */
export default function SummaryNote({ session, summary, editor, editable, onFindings }: Props) {
  const me = useMe()
  const words = useMessages(summaryWords)
  const { viewReports, save } = useMessages(commonWords)
  const { kind, plan } = summary
  const { view, error } = useProgress(plan)
  const typed = useTypedPlan(editor)
  const task = useTask<boolean>()
  const [dialog, setDialog] = useState<'outline' | 'another' | null>(null)
  const committee = me.committee.name
  const latest = useMemo(() => {
    if (view === undefined) return null
    const { progress, journal } = view
    const answers = journal.state.get().summaryAnswers[kind]
    return {
      blocks: draftSummary(progress, kind, today(), { answers, committee }).blocks,
      figures: currentFigures(progress, kind),
      unreported: unreportedTitles(progress, kind),
    }
  }, [view, kind, committee])
  useEffect(() => {
    const [first] = typed?.blocks ?? []
    if (latest === null || first === undefined) return
    const { unreported: titles, figures } = latest
    const href = `/plan/${plan}/progress`
    const unreported = {
      kind: 'unreported',
      block: first.id,
      quote: first.text,
      titles,
      href,
      endsReporting: kind === 'year-end',
    } as const
    onFindings([...changedFigures(editor.state.doc, figures), ...(titles.length > 0 ? [unreported] : [])])
  }, [typed, latest, editor, plan, kind, onFindings])

  if (!editable) return null
  if (error !== undefined) return <p className="plan-banner">{words.unchecked}</p>
  const drafted = readDrafted(session.doc)
  const sections =
    latest && typed && drafted.has(FROM_OUTLINE) ? redrafts(typed.blocks, latest.blocks, drafted) : []
  const offered = sections.filter(({ news }) => news.length > 0)
  const cutoff = view && cutoffOf(view.progress.baseline, kind)
  const nameOf = ({ heading }: Redraft): string => shorten(heading ?? words.opening)
  const suggest = (chosen: readonly Redraft[]): void =>
    task.run(async () => (await import('./suggestRedraft.ts')).suggestRedraft(session, chosen))
  /** Suggests the sections that the new outline changes. */
  const follow = async (answers: SummaryAnswers): Promise<void> => {
    setDialog(null)
    if (!view || !latest || !typed) return
    const { blocks } = draftSummary(view.progress, kind, today(), { answers, committee })
    const earlier = latest.blocks
    const affected = redrafts(earlier, blocks, new Set(sentenceHashes(earlier)), earlier).filter(
      ({ isChanged }) => isChanged,
    )
    const isAffected = ({ id, heading }: Redraft): boolean =>
      affected.some((one) => one.id === id || one.heading === heading)
    if (affected.length > 0) suggest(redrafts(typed.blocks, blocks, drafted, earlier).filter(isAffected))
  }
  const isOpen = view !== undefined && mayReport(me.role, view.stage)
  return (
    <div className="plan-banner small">
      <span role="status">
        {offered.length > 0
          ? words.late(offered.map(nameOf))
          : task.result === false
            ? words.unchanged
            : words.hint}
      </span>
      {cutoff && <span>{words.cutoff(formatDate(cutoff, currentLanguage()))}</span>}
      {offered.length > 0 && (
        <Button small onClick={() => suggest(offered)}>
          {words.addLate}
        </Button>
      )}
      <PageLink to={`/plan/${plan}/progress`}>{viewReports}</PageLink>
      {isOpen && (
        <Menu
          trigger={
            <Button small variant="quiet">
              {words.redraft}
            </Button>
          }
        >
          {sections.length > 0 && (
            <>
              <MenuGroup label={words.redraftHint}>
                {sections.map((section) => (
                  <MenuItem key={section.id} onClick={() => suggest([section])}>
                    {nameOf(section)}
                  </MenuItem>
                ))}
              </MenuGroup>
              <MenuSeparator />
              <MenuItem onClick={() => setDialog('outline')}>{words.changeOutline}</MenuItem>
            </>
          )}
          <MenuItem onClick={() => setDialog('another')}>{words.another}</MenuItem>
        </Menu>
      )}
      <ErrorNote error={task.error} />
      {dialog === 'another' && (
        <SummaryDialog plan={plan} kind={kind} isAnother onClose={() => setDialog(null)} />
      )}
      {dialog === 'outline' && view && (
        <OutlineForm
          view={view}
          kind={kind}
          title={words.changeOutline}
          action={save}
          onAnswered={follow}
          onClose={() => setDialog(null)}
        />
      )}
    </div>
  )
}
